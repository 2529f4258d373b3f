// How the kind of a file is told from its name or its text.
//
// Names decide first; a file of another name (a paste, a loose copy) is recognised by what stands in it. What nothing
// recognises is not audited. Pure.
import { SERVER_OPTION } from '../formats/my-cnf-read.ts';
import { nameInHost } from '../sources/hosts-of.ts';
import type { Kind } from './documents.ts';
import { NEUTRON_FRAGMENT, cutSection, fileOfLines } from './ini-fragments.ts';

/** Below etc nobody reads these: examples, and what package managers and editors keep aside. */
const NOT_IN_USE = /\/etc\/.*(?:\.(?:sample|example|dist|bak|orig|old|rpmnew|rpmsave|disabled|(?:dpkg|ucf)-[a-z]+)|~)$/;

/** By location; the first that fits. */
const BY_NAME: readonly (readonly [RegExp, Kind])[] = [
  [/\/dpkg\/(?:status|dpkg_-l)$/, 'packages'],
  [/\/fstab$/, 'fstab'],
  // Packages put files of their own name here.
  [/\/limits\.d\/[^/]+\.conf$/, 'limits'],
  [/\/sysctl\.d\/[^/]+\.conf$/, 'sysctl'],
  [/\/(?:fernet|credential|jws)[-_]keys\/[^/]+$|\/\.?erlang\.cookie$/, 'opaque'],
  [/^(?!.*\/etc\/(?!systemd\/)).*\.(?:service|socket|timer|mount|target)(?:\.d\/[^/]+\.conf)?$/, 'unit'],
  [/\/cron(?:tabs?|\.d|\.[a-z]+ly)?\/[^/.]+$|\/crontab$/, 'cron'],
  [/haproxy[^/]*\.cfg[^/]*$|\/haproxy\/(?:.*\/)?[^/]+\.cfg$/, 'haproxy'],
  [/\/xinetd\.d\/(?:mysqlchk|clustercheck|galera[\w-]*)$/, 'xinetd'],
  [/\/sysconfig\/memcached$/, 'memcached'],
  [/\/local_settings[^/]*\.py$|\/openstack-dashboard\/local_settings$|\/(?:local_settings|openstack-dashboard)\.d\/[^/]+\.py$|\/horizon\/custom_local_settings$/, 'dashboard'],
  [/paste[^/]*\.ini$|\/swift\/(?:.*\/)?[a-z]+-server\.conf$/, 'paste'],
  [/\/etcd[^/]*\.(?:ya?ml|conf)$/, 'etcd'],
  [/\/etcd\.flags$/, 'etcdFlags'],
  [/rabbitmq-env[^/]*\.conf$|\/etcd[^/]*\.(?:conf|env)$|\/etc\/(?:default|sysconfig)\/[^/]+$|\/sbd(?:\.conf)?$/, 'env'],
  [/\.(?:sh|py|pl)$|\/(?:clustercheck|check_[^/.]+)$/, 'script'],
  [/keepalived[^/]*\.conf[^/]*$|\/keepalived\/(?:.*\/)?[^/]+\.conf$/, 'keepalived'],
  [/^(?!.*openssl).*\.cnf$|\/my\.cnf[^/]*$/, 'mycnf'],
  [/rabbitmq[^/]*\.conf$|\/rabbitmq\/conf\.d\/[^/]+\.conf$/, 'rabbitmq'],
  [/(?:rabbitmq|advanced)[^/]*\.config$|\/advanced\.conf$/, 'erlang'],
  [/\/(?:rabbitmq[-_.])?enabled[-_]plugins(?:\.txt)?$/, 'plugins'],
  [/compose[^/]*\.ya?ml$/, 'compose'],
  [/definitions[^/]*\.json$/, 'definitions'],
  [/corosync[^/]*\.conf[^/]*$/, 'corosync'],
  [/cib[^/]*\.xml$|pcs[-_ .]?config[^/]*$|\/pcs[^/]*\.txt$/, 'pacemaker'],
  [/\/drbd[^/]*\.conf$|\/drbd\.d\/[^/]+\.(?:res|conf)$|\.res$/, 'drbd'],
  [/memcached[^/]*\.conf$/, 'memcached'],
  [/nginx[^/]*\.conf$|\/nginx\/(?:.*\/)?(?:[^/]+\.conf|sites-[a-z]+\/[^/]+)$/, 'nginx'],
  [/\/(?:apache2?|httpd)\/.*\.conf$|\bwsgi\b[^/]*\.conf$|(?:apache|httpd)[^/]*\.conf$/, 'apache'],
  [/sysctl[^/]*\.conf$/, 'sysctl'],
  [/\/limits[^/]*\.conf$/, 'limits'],
  [/chrony[^/]*\.conf$/, 'chrony'],
  [/\/hosts$/, 'hosts'],
  [/^(?!\/(?:usr|var|run|proc|sys)\/).*\/(?:interfaces|interfaces\.d\/[\w.-]+|netplan\/[^/]+\.yaml|ifcfg-[^/]+)$/, 'network'],
  [/\/etc\/(?:hostname|machine-id|passwd|iscsi\/initiatorname\.iscsi|nvme\/hostnqn)$/, 'identity'],
  [/\/ceph[^/]*\.conf$/, 'ceph'],
  [/\/lvm(?:local)?\.conf$/, 'lvm'],
  [/\/multipath\.conf$|\/multipath\/conf\.d\/[^/]+\.conf$/, 'multipath'],
  [/\/iscsid\.conf$/, 'iscsid'],
  [/\/(?:libvirtd|virtproxyd|virtqemud)[^/]*\.conf$|^(?!\/etc\/(?!libvirt\/)).*\/(?:qemu|libvirt)\.conf$/, 'libvirt'],
  [/\/(?:user[-_]?data|cloud[-_](?:config|init))(?:\.(?:txt|ya?ml))?$/, 'userData'],
  [/\/libvirt\.xml$/, 'libvirtXml'],
  [/[/.]keyring$/, 'caps'],
  [/\/exports$|\/exports\.d\/[^/]+$/, 'exports'],
  [/\.hot$/, 'stack'],
  [/\/clouds[^/]*\.ya?ml$/, 'clouds'],
  [/\/(?:local\.conf|localrc)$/, 'devstack'],
  [/\/openstack_user_config[^/]*\.ya?ml$/, 'layout'],
  [/\/[^/]*(?:openrc|keystonerc)[^/.]*$/, 'openrc'],
  [/\/[^/]*(?:mapping|rules)[^/]*\.json$/, 'mapping'],
  [/^(?!\/usr\/).*\/(?:[a-z]+_)?policy\.(?:json|ya?ml)$/, 'policy'],
  [/answers?[^/]*\.(?:txt|cfg|conf|ini)$|packstack[^/]*\.txt$/, 'packstack'],
  [/globals[^/]*\.ya?ml$|\/globals\.d\/[^/]+$|user_variables[^/]*\.ya?ml$/, 'globals'],
  [/(?<![a-z])(?:some-service|keystone|horizon|glance|nova|placement|neutron|cinder|heat|masakari|masakarimonitors|barbican|octavia|designate|manila|ceilometer|aodh|gnocchi|magnum|trove|ironic|mistral|watcher|cloudkitty|ml2_conf|l3_agent|dhcp_agent|metadata_agent|openvswitch_agent|linuxbridge_agent|sriov_agent|macvtap_agent|ovn)(?!s\.)[^/]*\.(?:conf|ini)$/, 'oslo'],
]; // prettier-ignore

const BY_TEXT: readonly (readonly [RegExp, Kind])[] = [
  [/^heat_template_version:/m, 'stack'],
  [/^\[\[(?:local\|localrc|post-config\|\S+)\]\]/m, 'devstack'],
  [/^[ \t]*(?:OPENSTACK_HOST|OPENSTACK_KEYSTONE_URL|SESSION_ENGINE)[ \t]*=/m, 'dashboard'],
  [/^\[(?:pipeline|composite):[\w.-]+\]/m, 'paste'],
  [/^-----BEGIN CERTIFICATE-----/m, 'certificate'],
  [/^#!/, 'script'],
  [/^#cloud-config[ \t\r]*\n/, 'userData'],
  [/^<domain [^>\n]{0,200}type=['"](?:kvm|qemu)['"]|^<network(?: [^>\n]{0,200})?>\s{0,40}<name>/m, 'libvirtXml'],
  [/^export OS_(?:AUTH_URL|USERNAME|PASSWORD) ?=/m, 'openrc'],
  [/^\[uwsgi\]/m, 'uwsgi'],
  [/^\[control\][^]{0,9999}?^\[(?:network|compute)[\]:]/m, 'inventory'],
  [/<cib[\s>]/, 'pacemaker'],
  [/^(?:Cluster Name|Corosync Nodes|Pacemaker Nodes):/m, 'pacemaker'],
  [/^[ \t]*primitive[ \t]+[\w.-]+[ \t]+[\w@]/m, 'pacemaker'],
  [/^[ \t]*(?:mon[ _](?:host|initial[ _]members)|osd[ _]pool[ _]default[ _]size)[ \t]*=/m, 'ceph'],
  [/^service_type: *(?:osd|mon|mgr|mds|rgw|nfs|ingress|host)\b/m, 'cephadm'],
  [/^[ \t]*step (?:take \S|choose(?:leaf)? (?:firstn|indep) )/m, 'crush'],
  [/^[ \t]*caps(?: (?:mon|osd) = "|: \[(?:mon|osd)\] )/m, 'caps'],
  [/^CONFIG_[A-Z0-9_]+=/m, 'packstack'],
  [/^[ \t]*vrrp_(?:instance|script)\b/m, 'keepalived'],
  [/^[ \t]*totem[ \t]*\{/m, 'corosync'],
  [/^\[(?:mysqld|mariadbd?|galera)\]/m, 'mycnf'],
  // Other programs have blocks of these names, with a brace or an equals sign.
  [/^(?:frontend|backend|listen)[ \t]+(?!:\s)[\w.:@-]+(?:[ \t]+[\w.:*]+)?[ \t\r]*(?:#.*)?$/m, 'haproxy'],
  [/^[ \t]*resource[ \t]+\S+[ \t]*\{/m, 'drbd'],
  [/^[ \t]*<VirtualHost\b/m, 'apache'],
  [/^\[(?:DEFAULT|database|oslo_messaging_rabbit|keystone_authtoken)\]/m, 'oslo'],
];

/** What mail programs and browsers add to a name that they do not know. */
const TEXT_ADDED = /(?<=\.(?:conf|config|cfg|cnf|ini|ya?ml|res))\.txt$/;

/** It quotes configuration without being it. */
const DOCUMENTATION = /\.(?:md|rst|html?|log|json)$/;

/** What packages copy from when they are installed: no program reads it there. */
const TEMPLATES = /^\/usr\/share\/.*\.(?:aug|cfg|cnf|conf|ini)$/;

/** Directories in which other programs keep a file for each service, under the name of that service. */
const OF_OTHERS =
  /\/(?:tmpfiles\.d|sysusers\.d|modules-load\.d|modprobe\.d|dbus-1|polkit-1|udev|apparmor(?:\.d)?|logrotate\.d|(?:r?syslog|syslog-ng)(?:\.d)?|sudoers\.d|pam\.d|fail2ban|supervisor|monit|collectd(?:\.d)?|telegraf|zabbix|nagios|nrpe\.d|icinga2?|prometheus|filebeat|metricbeat|td-agent|fluentd?(?:-bit)?|logstash|dnsmasq\.d|NetworkManager|needrestart|logcheck|etc\/sos|ufw|firewalld|bash_completion\.d|ld\.so\.conf\.d|apt|yum(?:\.repos\.d)?|dnf|etc\/(?:init|xdg|skel|akonadi|pcp|pycadf|gssproxy|php-fpm\.d|sasl2|avahi|graphite|selinux|ssl(?=\/[^/]+\.cnf)))\//;

/** What a command printed is named after its arguments there: `haproxy_-f_.etc.haproxy.haproxy.cfg_-c`. */
const OF_COMMAND = /\/sos_commands\/.*_\.etc\.[^/]*$/;

/** The code of programs, with their examples and the data of their tests. */
const OF_CODE = /\/(?:site|dist)-packages\/|\.xsd$/;

/** Many programs have a section [DEFAULT] or [database]: on a host it takes one of these to be a file of OpenStack. */
const OF_OPENSTACK =
  /\/etc\/(?:kolla|nova|neutron|quantum|cinder|glance|keystone|heat|octavia|swift)\/|^\[(?:oslo_\w+|keystone_authtoken)\]|^(?:transport_url|rabbit_hosts?|connection|auth_url) *=/m;

/** What stands in a file of the kind, where others have files of the same name. */
const FITS: { readonly [K in Kind]?: Pick<RegExp, 'test'> } = {
  keepalived: /\{|^[ \t]*(?:include|vrrp_|global_defs|virtual_|unicast_src_ip|advert_int|notify_master|lb_kind)/m,
  mycnf:
    /^[ \t]*(?:\[(?:client|mysql|mariadb|galera|server|sst|xtrabackup|embedded|isamchk|myisamchk)|!include|wsrep_|innodb_|mysqld\])/im,
  // Squid has lines of `acl` too.
  haproxy: { test: (text) => !text.includes('\nhttp_access ') },
  clouds: /\bauth(?:_url)?:/,
  devstack:
    /\|localrc|^(?:ADMIN_PASSWORD|HOST_IP|F[A-Z]+_RANGE|ENABLED_SERVICES|Q_AGENT)\b|^enable_(?:service|plugin)\b|^\[\[post-config/m,
  packstack: /\bCONFIG_/,
  openrc: /\bOS_[A-Z]+/,
  mapping: /"remote"\s*:/,
  policy: /\b(?:role|rule) ?:[ \w]/,
  definitions: /"(?:vhosts|policies|queues|exchanges|rabbit(?:mq)?_version)"/,
  compose: /^[ \t]*image:.*rabbitmq/m,
  etcd: /^(?:name|data.dir|(?:listen|initial|advertise).[\w-]+|\w+-transport-security):/m,
  userData: /^(?:# ?cloud.(?:config|init)|(?:runcmd|bootcmd|write_files|users|packages|password|chpasswd|ssh_\w+):)/m,
  drbd: /\{|^[ \t]*include\b/m,
  // SUSE has other keys in files of the same name.
  network:
    /^(?![^]*\bSTARTMODE=)(?:[^]*\n)?[ \t]*(?:(?:iface|auto|source|(?:ovs|bond|bridge)[-_]\w+|Bridge|(?:\$ )?(?:sudo )?(?:ovs-vsctl|brctl))[ \t]|\d+: \S+: <|(?:network|ethernets|bridges|bonds|vlans):|(?:DEVICE|DEVICETYPE|TYPE|BOOTPROTO|ONBOOT|IPADDR|BONDING_OPTS|OVS_BRIDGE) ?=)/,
  hosts: /^[ \t]*(?:\d+\.[\d.]+|[\da-f]*:[\da-f:]+)[ \t]+\S/im,
};
/** `nova.conf` is one whatever stands in it; `nova-limits.conf` only with sections. */
const OSLO_NAME = /\/([a-z]+)\/\1\.conf$/;

/** What a file is, or undefined when no rule knows such files. */
export function kindOf(location: string, written: string): Kind | undefined {
  const text = written.replace(/^\uFEFF/, '');
  const place = placeOf(location);
  if (NOT_IN_USE.test(location) || isOfOthers(place) || TEMPLATES.test(place)) return undefined;
  const name = kindByName(place, text);
  if (name !== undefined) return isMarkup(text) && !MARKUP.has(name) ? markupKind(text) : name;
  if (DOCUMENTATION.test(location) || OF_CODE.test(place)) return undefined;
  const kind = BY_TEXT.find(([pattern]) => pattern.test(text))?.[1];
  const isForeign = kind === 'oslo' && place.startsWith('/etc/') && !OF_OPENSTACK.test(`${place}\n${text}`);
  return isForeign ? undefined : kind;
}

/** `paste.txt`, `question`: it may be any file. */
export function isNameless(location: string, text: string): boolean {
  return !DOCUMENTATION.test(location) && kindByName(placeOf(location), text) === undefined;
}

/** The directory of a host may be named after a program. */
function placeOf(location: string): string {
  return `/${nameInHost(location).replace(/^\//, '')}`.replace(TEXT_ADDED, '');
}

/** Outside of a host's tree only the nearest directories tell: those above are the user's own. */
function isOfOthers(place: string): boolean {
  const isInTree = /^\/(?:etc|usr|var|lib)\//.test(place);
  return OF_OTHERS.test(isInTree ? place : `/${place.split('/').slice(-3).join('/')}`);
}

function kindByName(place: string, text: string): Kind | undefined {
  if (OF_COMMAND.test(place)) return undefined;
  return BY_NAME.find(([pattern, kind]) => pattern.test(place) && fits(kind, place, text))?.[1];
}

function fits(kind: Kind, place: string, text: string): boolean {
  if (place === `/${NEUTRON_FRAGMENT}`) return true;
  // Without any line of its own a file is what its name says.
  if (!/^[ \t]*[^\s#;!]/m.test(text)) return true;
  if (kind === 'oslo')
    return (
      OSLO_NAME.test(place) ||
      isMarkup(text) ||
      /^[ \t]*\[/m.test(text) ||
      (cutSection(text) ?? fileOfLines(text)) !== undefined
    );
  if (kind === 'mycnf' && SERVER_OPTION.test(text)) return true;
  return FITS[kind]?.test(text) ?? true;
}

const MARKUP: ReadonlySet<Kind> = new Set([
  'pacemaker',
  'apache',
  'libvirtXml',
  'userData',
  'packages',
  'opaque',
  'script',
  'certificate',
]);

/** Names are shared: `horizon.conf` is a site of Apache too, `ssh.service` one of Avahi's XML files. */
function isMarkup(text: string): boolean {
  return /^\s*<[!?a-z]/i.test(text) || /^[ \t]*<(?:\?xml|!DOCTYPE|[A-Z][A-Za-z]+[ \t>])/m.test(text);
}

function markupKind(text: string): Kind | undefined {
  return /^[ \t]*<(?:VirtualHost|Directory|Location|IfModule)\b/m.test(text) ? 'apache' : undefined;
}
