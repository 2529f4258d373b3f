// A file that was copied out of a mail, a page or a terminal: its text without what came along, and the name that it
// had on its host. Lines keep their numbers. Only for files that somebody chose: a tree has too many that look alike. Pure.
import { CRM_STATEMENT } from '../formats/crm-config-read.ts';
import { SERVER_OPTION } from '../formats/my-cnf-read.ts';
import { PCS_COMMAND } from '../formats/pcs-commands-read.ts';
import { firstFound } from '../lib/patterns.ts';
import { OF_HAPROXY, OF_KEEPALIVED, markedIfCut } from './balancer-fragments.ts';
import { NEUTRON_FRAGMENT, fileOfLines, fileOfSections, isNeutronFragment } from './ini-fragments.ts';

/** Three ticks of Markdown, and a prompt with the command that printed the file. */
const AROUND = /^(?:```\w*|(?:\[[\w.-]+@[^\]]*\]|[\w.-]+@[\w.-]+[: ]\S*) ?[#$](?: .*)?|\$ (?:sudo )?cat .*)\r?$/gm;
/** In the first lines: `cat /etc/nova/nova.conf`, or the path alone in a comment. */
const NAMED = /^(?:.*\n){0,3}?(?:.{0,80}\b(?:cat|less|more|vim?|nano) |# ?)(\/etc\/[\w./-]+)\s*$/m;
const NUMBERED = /^ {0,8}(\d{1,5})(?::|[ \t\r]|$)/;
const GREPPED = /^(\/etc\/[\w./-]+):(?:\d+:)?/;

/** By what only that file has; the first that fits. */
const NAMES: readonly (readonly [RegExp, string])[] = [
  // It holds sections of the files below.
  [/^\[\[(?:local\|localrc|post-config\|\S+)\]\]/m, 'localrc'],
  [/^heat_template_version:|^ +type: OS::[A-Z]\w+::/m, 'stack.hot'],
  [/^\[ml2(?:_type_\w+)?\]/m, 'ml2_conf.ini'],
  [/^(?:core_plugin|service_plugins|l3_ha|dhcp_agents_per_network) *=/m, 'neutron.conf'],
  [/^\[linux_bridge\]|^enable_vxlan *=/m, 'linuxbridge_agent.ini'],
  [/^(?:bridge_mappings|tunnel_types) *=/m, 'openvswitch_agent.ini'],
  [/^(?:enabled_backends|volume_driver) *=(?![^\n]*:)/m, 'cinder.conf'],
  [/^\[(?:glance_store|paste_deploy)\]/m, 'glance-api.conf'],
  [/^\[(?:api_database|libvirt|vnc|filter_scheduler)\]|^compute_driver *=/m, 'nova.conf'],
  [/^\[(?:pci|spice|serial_console|workarounds)\]/m, 'nova.conf'],
  [/^(?:listen_t(?:cp|ls)|auth_(?:tcp|unix_r[ow])|unix_sock_(?:group|r[ow]_perms)) *=/m, 'libvirtd.conf'],
  [/^(?:dynamic_ownership|cgroup_device_acl|security_driver|(?:vnc|spice)_(?:listen|tls)|stdio_handler) *=/m, 'qemu.conf'],
  [/^[ \t]*<(?:(?:disk|interface|graphics|filesystem|hostdev) [^>\n]{0,80}type=|domain type=|forward mode=|qemu:commandline|vcpu[ >]|memory[ >])/m, 'libvirt.xml'],
  [/^(?:# ?cloud.config\s*$|(?:runcmd|bootcmd|write_files|chpasswd|ssh_pwauth):)/m, 'cloud-config'],
  [/^\[placement_database\]/m, 'placement.conf'],
  [/^\[(?:fernet_tokens|token)\]/m, 'keystone.conf'],
  [/^\[(?:haproxy_amphora|controller_worker)\]/m, 'octavia.conf'],
  [/^\[(?:trustee|heat_api)\]/m, 'heat.conf'],
  [/^\[(?:ovn|ovs|sriov_nic)\]/m, NEUTRON_FRAGMENT],
  [/^\[health_manager\]/m, 'octavia.conf'],
  [/^dhcp_driver *=/m, 'dhcp_agent.ini'],
  [/^(?:agent_mode|external_network_bridge|gateway_external_network_id) *=/m, NEUTRON_FRAGMENT],
  [/^nova_metadata_(?:host|ip) *=/m, 'metadata_agent.ini'],
  [/^(?:listeners\.(?:tcp|ssl)|cluster_formation\.|cluster_partition_handling|loopback_users)[\w.]* *=/m, 'rabbitmq.conf'],
  [/^(?:(?:management|ssl_options|auth_ldap|auth_backends?|definitions|auth_mechanisms|vm_memory_high_watermark|disk_free_limit|log\.(?:file|console)|mqtt|stomp)\.[\w.]+|default_(?:pass|vhost)|consumer_timeout|load_definitions) *=/m, 'rabbitmq.conf'],
  [/^[ \t]*\[\s*\{\s*(?:rabbit\w*|kernel)\s*,/m, 'rabbitmq.config'],
  [/^[ \t]*\{ ?(?:rabbit(?:mq_\w+)?|tcp_listeners|ssl_listeners|ssl_options|loopback_users|cluster_nodes|vm_memory_high_watermark|disk_free_limit) ?,/m, 'rabbitmq.config'],
  [/^\[ ?["']?rabbitmq[_-][\w-]+["']? ?[,\]]/m, 'enabled_plugins'],
  [/^(?:export )?(?:RABBITMQ_)?(?:NODENAME|NODE_IP_ADDRESS|USE_LONGNAME|MNESIA_BASE|SERVER_ADDITIONAL_ERL_ARGS) *=/m, 'rabbitmq-env.conf'],
  [/^services:[^]{0,20000}?^ +image:.*rabbitmq|^[\w-]+:\r?\n(?: .*\n){0,20}? +image:.*rabbitmq/m, 'compose.yml'],
  [/^\{\s*"(?:rabbit(?:mq)?_version|users|vhosts|policies|queues)":[^]{0,20000}?"(?:vhosts?|durable)"/, 'definitions.json'],
  [/^\[Service\]\r?\n(?:.*\n){0,30}?ExecStart=\S*\/etcd\s/m, 'etcd.service'],
  [/^\[Service\]\r?$/m, 'pasted.service'],
  [/^ETCD_(?:NAME|LISTEN|INITIAL|ADVERTISE|OPTS)\w*=/m, 'etcd.conf'],
  [/^OV[NS]_CTL_OPTS=/m, 'etc/default/ovn'],
  [/^(?:listen|advertise|initial)[-_](?:client|peer|cluster|advertise)[\w-]*:/m, 'etcd.conf.yml'],
  [/^(?:makestep [\d.]+|driftfile \S*chrony|rtcsync\s*$)/m, 'chrony.conf'],
  [/^[\w*@-]+[ \t]+(?:soft|hard|-)[ \t]+nofiles?[ \t]+\w+\s*$/m, 'limits.conf'],
  [/^127\.0\.0\.1[ \t]+localhost\b/, 'hosts'],
  [/^net\.(?:ipv[46]|bridge|core|netfilter)\.[\w.-]+ *=/, 'sysctl.conf'],
  [/^(?:quorum|nodelist) *\{/m, 'corosync.conf'],
  [/^(?:global_defs|virtual_server|vrrp_sync_group)\b.*\{/m, 'keepalived.conf'],
  [/^(?:global|defaults)[ \t\r]*\n[ \t]+[a-z]/m, 'haproxy.cfg'],
  [/^(?:fsid|(?:public|cluster)[ _]network|osd[ _]pool[ _]\w+) *=/m, 'ceph.conf'],
  [/^[ \t]*(?:rgw[ _](?:frontends|keystone[ _]url|dns[ _]name)|osd[ _](?:memory[ _]target|journal[ _]size)|mon[ _]osd[ _]\w+) *=/m, 'ceph.conf'],
  [/^(?:rbd_(?:pool|ceph_conf)|volume_(?:group|backend_name)|nfs_shares_config|backup_(?:driver|share)) *=/m, 'cinder.conf'],
  [/^(?:default_store|filesystem_store_datadir|rbd_store_\w+) *=/m, 'glance-api.conf'],
  [/^[ \t]*(?:(?:global_)?filter *= *\[ *["']?[ar/]|(?:auto_activation_)?volume_list *= *\[|(?:locking_type|use_lvmetad|use_lvmlockd) *= *\d)/m, 'lvm.conf'],
  [/^[ \t]*(?:(?:multipaths|blacklist(?:_exceptions)?) *\{|(?:user_friendly_names|find_multipaths|path_(?:grouping_policy|selector)|no_path_retry)[ \t=]+["\w])/m, 'multipath.conf'],
  [/^(?:node\.session|discovery\.sendtargets)\.[\w.]+ *=/m, 'iscsid.conf'],
  [/^\/[\w./-]*[ \t]+[\w.*/,@ -]{1,200}\((?:r[ow]|a?sync|fsid=\w+|no_root_squash|no_subtree_check)[,)]/m, 'exports'],
  [/^wsrep[_-]\w+ *=/m, 'my.cnf'],
  [/^\s{0,20}\[(?:(?:mysql|mysqldump|mysqld_safe|sst)\]|client\]\r?\n(?:user|password|host|port|socket|default-character-set) *=)/, 'my.cnf'],
  [SERVER_OPTION, 'my.cnf'],
  [/^-l +[\w.:[\], -]+\r?$|^-m +\d+[gmGM]?\r?$|^CACHESIZE=|^OPTIONS="-l /m, 'memcached.conf'],
  [/^GALERA_(?:NODES|GROUP)=/m, 'etc/default/garb'],
  [/^service (?:mysqlchk|clustercheck|galera[\w-]*)\s*\{/m, 'xinetd.d/mysqlchk'],
  [OF_KEEPALIVED, 'keepalived.conf'],
  [OF_HAPROXY, 'haproxy.cfg'],
  [/\bpcs (?:-f \S+ )?(?:resource|stonith) create |^ *Resource: \S+ \(class=|\bcrm configure primitive /m, 'pcs.txt'],
  [/^[ \t]*<(?:primitive|resources|constraints|crm_config|master(?= id=)|clone(?= id=)|cluster_property_set|rsc_(?:location|order|colocation|defaults))[ >]/m, 'cib.xml'],
  [CRM_STATEMENT, 'pcs.txt'],
  [PCS_COMMAND, 'pcs.txt'],
  [/^ *(?:(?:Location|Ordering|Order|Colocation) Constraints|Cluster Properties):|^Resources Defaults:\s{1,20}(?:Meta|[\w-]+[:=])|\((?:score:-?(?:INFINITY|\d+)|kind:(?:Mandatory|Optional))\)|(?:prefers|avoids) node '/m, 'pcs.txt'],
  [/^[ \t]*(?:ring\d_addr|bindnetaddr|two_node|rrp_mode): /m, 'corosync.conf'],
  [/^[ \t]*(?:meta-disk|after-sb-\dpri|allow-two-primaries|become-primary-on|fence-peer|resync-rate|fencing resource-[a-z-]+)\b[^\n=]{0,200};|^[ \t]*syncer \{/m, 'drbd.conf'],
  [/^SBD_(?:DEVICE|WATCHDOG_\w+|PACEMAKER)=/m, '/etc/sysconfig/sbd'],
  [/^(?:corosync_multicast_\w+|restrict_to_remotes|disable_ipmi_check) *=/m, 'masakarimonitors.conf'],
  [/^(?:evacuate_all_instances|process_all_instances|wait_period_after_service_update|nova_catalog_admin_info) *=/m, 'masakari.conf'],
  [/^(?:kolla_[a-z_]+|network_interface|neutron_(?:external_interface|plugin_agent)|enabled?_(?:cinder|neutron|haproxy|octavia)\w*):/m, 'globals.yml'],
]; // prettier-ignore

/** Lines that a script may hold too. */
const OF_THE_CLOUD: readonly (readonly [RegExp, string])[] = [
  [/^(?:[ \t]{0,20}(?:- )?|(?:\$ )?(?:sudo )?[\w./-]{0,40}etcd .{0,200}?)--?(?:listen-(?:client|peer)-urls|advertise-client-urls)[= ]/m, 'etcd.flags'],
  [/^(?:cidr_networks|global_overrides|shared-infra_hosts):/m, 'openstack_user_config.yml'],
  [/^clouds?:[ \t\r]*\n[^]*\bauth_url:/m, 'clouds.yaml'],
  [/^[[{](?=[^]*"local"\s*:)[^]*"remote"\s*:/, 'mapping.json'],
  [/^"(?:identity|os_compute_api|volume|compute):[\w:-]+": /m, 'policy.yaml'],
  [/^\[(?:ldap|federation|security_compliance)\]|^\[identity\]\s+(?:driver|domain_)|^(?:user_(?:tree_dn|objectclass|filter)|query_scope) *=|^url *= *ldap/m, 'keystone.conf'],
  [/^(?:ALLOWED_HOSTS|CACHES|WEBROOT|CSRF_TRUSTED_ORIGINS|SECURE_PROXY_SSL_HEADER|WEBSSO_\w+|OPENSTACK_(?:API_VERSIONS|KEYSTONE_\w+|ENDPOINT_TYPE)) *= /m, 'local_settings.py'],
  [/^[ \t]*(?:WSGI(?:DaemonProcess|ScriptAlias|ProcessGroup)|OIDC[A-Z]\w+) /m, 'httpd.conf'],
  // What all services have; [DEFAULT] is each one's own.
  [/^(?![^]*\[(?:DEFAULT\]|filter:))(?:[^]*\n)?(?:\[keystone_authtoken\]|(?:www_authenticate_uri|auth_uri|identity_uri|auth_host|admin_tenant_name) *=|connection *= *(?:mysql|sqlite))/, 'some-service.conf'],
  [/^(?:HOST_IP|FLOATING_RANGE|FIXED_RANGE|Q_AGENT)=|^enable_(?:service|plugin) /m, 'localrc'],
  [/^(?:export +)?OS_(?:AUTH_URL|USERNAME|PASSWORD|PROJECT_NAME|\w+_DOMAIN_(?:NAME|ID)) ?=/m, 'openrc-lines'],
]; // prettier-ignore

/** The network of a host is often shown beside the file that a question is about: it counts only without one. */
const NETWORKS: readonly (readonly [RegExp, string])[] = [
  [/^[ \t]*iface[ \t]+\S+[ \t]+(?:inet|static|dhcp|manual)|^auto \S+\r?\niface |^[ \t]*(?:ovs_(?:type|bonds|options)|bond[-_](?:slaves|mode)|bridge[-_]ports) \w/m, 'interfaces'],
  [/^[ \t]*(?:ethernets|bridges|bonds|vlans):[ \t\r]*\n[ \t]+[\w.-]+:|^network:[ \t\r]*\n[ \t]+(?:version: 2|renderer:)/m, 'netplan/pasted.yaml'],
  [/^[ \t]*(?:BOOTPROTO|ONBOOT|DEVICETYPE|BONDING_OPTS|OVS_BRIDGE|IPADDR) ?=/m, 'ifcfg-pasted'],
  [/^[ \t]*Bridge \S+[ \t\r]*\n[ \t]+(?:Port|Controller|fail_mode:|datapath_type:) |^\d+: \S+: <[A-Z_,-]+> mtu |^(?:\$ )?(?:sudo )?(?:ovs-vsctl add-port|brctl addif) /m, 'interfaces'],
]; // prettier-ignore
const OTHER_FILE =
  /^[ \t]*(?:vrrp_\w+|frontend|backend|listen|totem|primitive|resource|mon[ _]host)\b|^\[[\w:]+\]\s*$|^CONFIG_|^#!/m;

/** The margin that all lines have: the marks of a mail, or the indentation of a page. */
export function marginOf(text: string): string {
  let margin = /^[> \t]*(?=[^\s>])/m.exec(text)?.[0] ?? '';
  if (margin === '') return margin;
  for (const line of text.split('\n').filter((each) => /[^\s>]/.test(each)))
    while (!line.startsWith(margin)) margin = margin.slice(0, -1);
  return margin;
}

export function withoutMargin(text: string, margin: string): string {
  if (margin === '') return text;
  return text.split('\n').map((line) => line.slice(margin.length)).join('\n'); // prettier-ignore
}

/** As an editor or `cat -n` shows it: each line has the next number in front. Undefined for any other text. */
export function withoutNumbers(text: string): string | undefined {
  if (!NUMBERED.test(text.split('\n', 1).join(''))) return undefined;
  const lines = text.trimEnd().split('\n');
  const numbers = lines.map((line) => Number(NUMBERED.exec(line)?.[1]));
  if (lines.length < 3 || !numbers.every((number, index) => number === (numbers[0] ?? 0) + index)) return undefined;
  const bare = `${lines.map((line) => line.replace(NUMBERED, '')).join('\n')}\n`;
  return NUMBERED.test(bare) ? undefined : bare;
}

/** Options that `grep -r` printed: the lines without the names of their files, and the first of those names. */
export function withoutGrep(text: string): { readonly text: string; readonly name: string } | undefined {
  if (!text.includes('/etc/')) return undefined;
  const lines = text.replaceAll(AROUND, '').split('\n');
  const name = GREPPED.exec(lines.find((line) => line.trim() !== '') ?? '')?.[1];
  if (name === undefined || !lines.every((line) => line.trim() === '' || GREPPED.test(line))) return undefined;
  // The files of two services are no file.
  const directory = name.split('/', 3).join('/');
  const bare = lines.map((line) => (line.startsWith(directory) ? line.replace(GREPPED, '') : '')).join('\n');
  // Lines out of blocks say nothing alone.
  return /^(?![ \t]*#|[\w.-]+ *=).*\S/m.test(bare) || formerName(bare) === undefined ? undefined : { name, text: bare };
}

export function withoutFrame(text: string): string {
  const bare = /[`@$]/.test(text) ? text.replaceAll(AROUND, '') : text;
  return markedIfCut(bare, marginOf);
}

export function formerName(text: string): string | undefined {
  if (isNeutronFragment(text)) return NEUTRON_FRAGMENT;
  const names = text.startsWith('#!') ? NAMES : [...NAMES, ...OF_THE_CLOUD];
  return (
    NAMED.exec(text.slice(0, 500))?.[1] ??
    firstFound(names, text) ??
    networkName(text) ??
    fileOfLines(text) ??
    fileOfSections(text)
  );
}

function networkName(text: string): string | undefined {
  const name = NETWORKS.find(([pattern]) => pattern.test(text))?.[1];
  return name === undefined || OTHER_FILE.test(text) ? undefined : name;
}
