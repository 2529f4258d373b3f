// OS: OpenStack services. Keys, agents, endpoints and stores that a second controller does not make redundant by itself.
// Manuals: configuration references of Keystone, Glance, Cinder, Neutron; OpenStack HA guide
import type { Option } from '../../../formats/document.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import { iniOption, listOf, sectionPlace } from '../../estate.ts';
import { NEUTRON_FRAGMENT } from '../../ini-fragments.ts';
import { hit, needsLiveData } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { isOnMirror } from '../../views/mirrors.ts';
import { hasGaps } from '../../views/gaps.ts';
import { serverProxies, serversOf } from '../../views/proxies.ts';
import { neutronServers } from '../../views/neutron-servers.ts';

/** Options of any section that say whom to ask, and the usual port. */
const ENDPOINTS: Readonly<Record<string, number>> = {
  auth_url: 5000,
  www_authenticate_uri: 5000,
  connection: 3306,
  api_servers: 9292,
  glance_api_servers: 9292,
  novncproxy_base_url: 6080,
};

const rules: readonly Rule[] = [
  {
    id: 'OS01', letter: 'C', effect: 'errors', source: 'Keystone documentation: fernet keys must be distributed; comparison of the hosts; seen with Keystone 27.0',
    title: 'Token keys differ between hosts',
    explanation: 'Tokens of one controller are refused by another: users are logged out at random (401). With different credential keys, stored EC2 and TOTP credentials cannot be read.',
    remediation: 'Keep a copy of each, then copy the fernet keys of one host to all; tokens of the others end. Rotate on one host only. Do not overwrite credential keys like that: what a host stored can be read only with its own.',
    evaluate: differentKeys,
  },
  {
    id: 'OS02', letter: 'H', effect: 'errors', source: 'Keystone documentation: fernet_rotate on one host, then distribute',
    title: 'Keys are rotated on several hosts',
    explanation: 'After the first rotation every host has other keys: users are logged out at random.',
    remediation: 'Rotate on one host and distribute from there.',
    evaluate: (estate) => {
      const rotating = estate.of('cron').flatMap((file) => lines(file).filter(({ text }) => /^[^#]*(?:fernet|credential)[-_]rotate/.test(text)).map(({ line }) => ({ file, line })));
      return new Set(rotating.map(({ file }) => file.host)).size < 2 ? [] : rotating.slice(1).map(({ file, line }) => hit(file, { line, column: 1 }, 'another host rotates too'));
    },
  },
  {
    id: 'OS03', letter: 'C', effect: 'data', source: 'Glance documentation: the file store is a directory of the host',
    title: 'Images are stored in a directory, and no shared mount is seen',
    explanation: 'Unless the directory is shared, an image exists on the controller that took it: elsewhere instances do not start, and with the disk it is gone.',
    remediation: 'Use Ceph, Swift or a shared file system.',
    needsSection: true,
    needsCluster: true,
    evaluate: (estate) => estate.oslo('glance').flatMap((file) => {
      const { store, isUnsure } = directoryStore(file);
      const directory = iniOption(file.document, 'glance_store', 'filesystem_store_datadir');
      const mounted = isOnSharedMount(estate, file, directory?.value ?? iniOption(file.document, 'file', 'filesystem_store_datadir')?.value ?? '/var/lib/glance/images');
      return store === undefined || mounted || isOnMirror(estate, file) ? [] : [hit(file, directory ?? store, isUnsure ? { message: 'one of the stores is a directory; new images go to another', isUnsure } : 'the store is a directory')];
    }),
  },
  {
    id: 'OS04', letter: 'H', effect: 'data', source: 'Cinder documentation: active-active needs cluster and coordination',
    title: 'Active-active volume service without coordination',
    explanation: 'Two services work on one volume at once: it may be lost.',
    remediation: 'Write `backend_url = etcd3+http://...` in [coordination].',
    needsSection: true,
    evaluate: (estate) => estate.oslo('cinder').flatMap((file) => {
      const cluster = iniOption(file.document, 'DEFAULT', 'cluster');
      return cluster === undefined || file.isOverlay || iniOption(file.document, 'coordination', 'backend_url') !== undefined ? [] : [hit(file, cluster, 'cluster is set, [coordination] backend_url is not')];
    }),
  },
  {
    id: 'OS05', letter: 'H', effect: 'errors', source: 'openstack-ansible os_cinder: backend_host with active-active is deprecated',
    title: 'Several volume services pretend to be one host',
    explanation: 'Messages are taken by whichever reads first, and services overwrite each other’s state.',
    remediation: 'With Ceph use `cluster` with [coordination]. The drivers for NFS, LVM and many others do not start with `cluster`: there run one cinder-volume under Pacemaker.',
    evaluate: (estate) => {
      const all = estate.oslo('cinder').flatMap((file) => file.document.sections.flatMap(({ options }) => options.filter(({ key }) => key === 'backend_host').map((option) => ({ file, option }))));
      const shared = new Set([...grouped(all, ({ option }) => option.value).values()].filter((same) => same.some(({ file }) => file.host !== same[0]?.file.host)).flat());
      return all.filter((each) => shared.has(each)).slice(1).map(({ file, option }) => hit(file, option, `backend_host ${option.value} is also that of another host`));
    },
  },
  {
    id: 'OS06', letter: 'H', effect: 'outage', source: 'Neutron configuration reference: dhcp_agents_per_network (1)',
    title: 'One DHCP server for each network',
    explanation: 'With its host the addresses go: instances that boot or renew get none.',
    remediation: 'Write `dhcp_agents_per_network = 2` in neutron.conf.',
    evaluate: (estate) => neutronServers(estate).flatMap((file) => {
      const option = iniOption(file.document, 'DEFAULT', 'dhcp_agents_per_network');
      return usesOvn(estate) || Number(option?.value ?? 1) !== 1 ? [] : [hit(file, option ?? sectionPlace(file.document, 'DEFAULT'), 'dhcp_agents_per_network is 1')];
    }),
  },
  {
    id: 'OS07', letter: 'C', effect: 'outage', source: 'Neutron documentation: l3_ha (false), DVR, OVN',
    title: 'Routers live on one host',
    explanation: 'With the network node all instances behind its routers lose the outside.',
    remediation: 'Write `l3_ha = true` in neutron.conf (new routers only; the network nodes need keepalived), or use OVN.',
    needsCluster: true,
    missesLines: true,
    evaluate: (estate) => neutronServers(estate).flatMap((file) => {
      const option = iniOption(file.document, 'DEFAULT', 'l3_ha');
      // Provider networks only: there are no routers.
      const plugins = iniOption(file.document, 'DEFAULT', 'service_plugins');
      if (plugins !== undefined && !/router|l3|[{$<]/i.test(plugins.value)) return [];
      // Without the option there are none either, if the file goes on behind [DEFAULT].
      const hasNone = iniOption(file.document, 'database', 'connection') !== undefined && estate.oslo('neutron').every(({ document }) => iniOption(document, 'DEFAULT', 'service_plugins') === undefined);
      if (hasNone || !hasHaRouters(file) || (option === undefined && hasGaps(file))) return [];
      const isOn = [option, iniOption(file.document, 'DEFAULT', 'router_distributed')].some((each) => /^(?:true|yes|on|1)$|[{$<]/i.test(each?.value ?? ''));
      return usesOvn(estate) || isOn ? [] : [hit(file, option ?? sectionPlace(file.document, 'DEFAULT'), 'l3_ha is not true')];
    }),
  },
  {
    id: 'OS08', letter: 'M', effect: 'errors', source: 'Neutron documentation: allow_automatic_l3agent_failover is for routers without HA',
    title: 'Two mechanisms move routers',
    explanation: 'The rescheduler moves a router that VRRP already moved: its instances are cut off twice.',
    remediation: 'Write `allow_automatic_l3agent_failover = false`.',
    evaluate: (estate) => neutronServers(estate).flatMap((file) => {
      const option = iniOption(file.document, 'DEFAULT', 'allow_automatic_l3agent_failover');
      return option !== undefined && /^true$/i.test(option.value) && /^true$/i.test(iniOption(file.document, 'DEFAULT', 'l3_ha')?.value ?? '') ? [hit(file, option, 'beside l3_ha')] : [];
    }),
  },
  {
    id: 'OS09', letter: 'M', effect: 'errors', source: 'Neutron configuration reference: max_l3_agents_per_router, min_l3_agents_per_router (removed)',
    title: 'A minimum of agents that a failure undercuts',
    explanation: 'While one network node is down, no router can be created.',
    remediation: 'Remove min_l3_agents_per_router.',
    evaluate: (estate) => neutronServers(estate).flatMap((file) => {
      const option = iniOption(file.document, 'DEFAULT', 'min_l3_agents_per_router');
      return option === undefined || Number(option.value) < 3 ? [] : [hit(file, option, `min_l3_agents_per_router is ${option.value}`)];
    }),
  },
  {
    id: 'OS10', letter: 'M', effect: 'outage', source: 'Neutron configuration reference: ha_vrrp_health_check_interval (0; 5 is recommended)',
    title: 'Routers do not look whether the outside is there',
    explanation: 'The outer link of a network node fails and its routers stay there: instances have no outside.',
    remediation: 'Ping the gateway of the external network. When it answers, write `ha_vrrp_health_check_interval = 5` in l3_agent.ini. When it does not, leave it: every router would take itself for lost and move without end.',
    evaluate: (estate) => lacksVrrp(estate) ? [] : estate.oslo('l3_agent').flatMap((file) => {
      const option = iniOption(file.document, 'DEFAULT', 'ha_vrrp_health_check_interval');
      return Number(option?.value ?? 0) > 0 ? [] : [hit(file, option ?? sectionPlace(file.document, 'DEFAULT'), 'ha_vrrp_health_check_interval is 0')];
    }),
  },
  needsLiveData({
    id: 'OS11', letter: 'H', effect: 'outage', source: 'OpenStack performance-docs: L3 HA, unmanaged states at 227 to 250 routers',
    title: 'Too many routers with HA for an agent',
    explanation: 'After a failure routers stay in an unknown state.',
    remediation: 'Add network nodes, or use OVN.',
  }, 'the number of routers for each agent', (estate) => neutronServers(estate).some((file) => /^true$/i.test(iniOption(file.document, 'DEFAULT', 'l3_ha')?.value ?? ''))),
  {
    id: 'OS12', needsCluster: true, letter: 'C', effect: 'outage', source: 'ovsdb(7): clusters of three or five servers; Neutron OVN documentation',
    title: 'OVN databases without a majority to spare',
    explanation: 'When one database server fails, the networks of all instances can no longer change, unless the address floats to a standby.',
    remediation: 'Run the databases as a cluster of three (or five) servers, and name them all in ovn_nb_connection and ovn_sb_connection.',
    evaluate: (estate) => estate.of('oslo').flatMap((file) => ['ovn_nb_connection', 'ovn_sb_connection'].flatMap((key) => {
      const option = iniOption(file.document, 'ovn', key);
      const count = option?.value.split(',').length ?? 0;
      return option === undefined || file.name.endsWith(NEUTRON_FRAGMENT) || option.value.startsWith('unix:') || isInFront(estate, option.value) || (count > 2 && count % 2 === 1) || (count === 2 && isOnMirror(estate, file)) ? [] : [hit(file, option, `${key} names ${count} ${count === 1 ? 'address' : 'addresses'}`)];
    })),
  },
  {
    id: 'OS13', letter: 'H', effect: 'outage', source: 'openshift cluster-network-operator pull request 631: a dead lock is never released',
    title: 'OVN never notices a dead connection',
    explanation: 'A server that lost power keeps its lock: the network is no longer updated.',
    remediation: 'Write `ovsdb_probe_interval = 60000` (milliseconds).',
    evaluate: (estate) => estate.of('oslo').flatMap((file) => {
      const option = iniOption(file.document, 'ovn', 'ovsdb_probe_interval');
      return option?.value === '0' ? [hit(file, option, 'ovsdb_probe_interval is 0')] : [];
    }),
  },
  {
    id: 'OS14', letter: 'C', effect: 'outage', source: 'OpenStack HA guide: services point to the virtual address rather than to the address of one server',
    title: 'A service asks one controller, not the floating address',
    explanation: 'With that controller the service stops, although others are up.',
    remediation: 'Write the floating address (or its name) into connection, auth_url and www_authenticate_uri.',
    evaluate: (estate) => {
      return estate.of('oslo').flatMap((file) => file.document.sections.flatMap(({ options }) => flatMapped(options, (option) => {
        const port = Object.hasOwn(ENDPOINTS, option.key) ? ENDPOINTS[option.key] : undefined;
        // A list has the others too.
        const target = port === undefined || option.value.includes(',') ? null : /^[a-z+]+:\/\/(?:[^@/]*@)?([^/:?]+)(?::(\d+))?/.exec(option.value);
        const address = target?.[1] ?? '';
        return target !== null && estate.view(singleServers)(address, Number(target[2] ?? port)) ? [hit(file, option, `${option.key}: ${address} is one controller`)] : [];
      })));
    },
  },
  needsLiveData({
    id: 'OS15', letter: 'H', effect: 'outage',
    title: 'A service runs on one host only',
    explanation: 'With the host the service is gone.',
    remediation: 'Start it on all controllers.',
  }, 'which services run where (`openstack compute service list`)', (estate) => estate.oslo('nova').length > 0),
  needsLiveData({
    id: 'OS16', letter: 'C', effect: 'outage', source: 'common cause: one rack, one failure',
    title: 'All controllers in one failure domain',
    explanation: 'One power or switch failure stops the cloud.',
    remediation: 'Spread the controllers over racks and power supplies.',
  }, 'where the hosts stand (racks, power)', (estate) => estate.oslo('keystone').length > 1),
  {
    id: 'OS17', letter: 'M', effect: 'errors', source: 'chrony FAQ: how many time sources; Ceph and token checks need equal clocks',
    title: 'One time source',
    explanation: 'When it is gone or wrong, clocks part: tokens are refused, Ceph monitors lose their quorum.',
    remediation: 'Write at least three servers, or a pool, in chrony.conf.',
    evaluate: (estate) => estate.of('chrony').flatMap((file) => {
      const sources = file.document.options.filter(({ key }) => /^(?:server|pool|peer|refclock)$/.test(key));
      const [only] = sources;
      return sources.length > 1 || only?.key === 'pool' || file.document.options.some(({ key }) => key === 'sourcedir') ? [] : [hit(file, only ?? { line: 1, column: 1 }, sources.length === 0 ? 'no time source' : 'one time source')];
    }),
  },
]; // prettier-ignore

export default rules;

/** Keys of one name that differ between hosts. Never says the key itself. */
function differentKeys(estate: Estate): readonly Hit[] {
  const keys = estate.of('opaque').filter(({ name }) => /(?:fernet|credential|jws)[-_]keys\//.test(name));
  const held = new Set(keys.map(({ host, text }) => `${host ?? ''} ${text.trim()}`));
  const holds = ({ host }: AuditFile, { text }: AuditFile) => held.has(`${host ?? ''} ${text.trim()}`);
  const first = new Map<string, AuditFile>();
  return keys.flatMap((file) => {
    const known = first.get(file.name);
    if (known === undefined) first.set(file.name, file);
    if (known === undefined || known.text.trim() === file.text.trim()) return [];
    // A rotation makes the staged key, 0, the primary one: a host that is one behind still reads the new tokens.
    const isOneBehind = /fernet[-_]keys\/0$/.test(file.name) && (holds(file, known) || holds(known, file));
    const message = `not the key of ${known.path}`;
    return [hit(file, { line: 1, column: 1 }, isOneBehind ? { message: `${message}: one rotation apart, tokens pass until the next`, isUnsure: true } : message)]; // prettier-ignore
  });
}

/** The option that makes a directory a store. With enabled_backends Glance does not read default_store. */
function directoryStore({ document }: AuditFile<'oslo'>): { readonly store?: Option; readonly isUnsure?: true } {
  const several = iniOption(document, 'DEFAULT', 'enabled_backends');
  if (several === undefined || several.value === '') {
    const store = iniOption(document, 'glance_store', 'default_store');
    return store !== undefined && /^(?:file|filesystem)$/.test(store.value) ? { store } : {};
  }
  const directories = listOf(several).filter((each) => /:file\b/.test(each));
  if (directories.length === 0) return {};
  const usual = iniOption(document, 'glance_store', 'default_backend')?.value;
  const isUsual = usual === undefined || directories.some((each) => each.startsWith(`${usual}:`));
  return isUsual ? { store: several } : { store: several, isUnsure: true };
}

/** Whether an address is that of one server of several: a member of Galera, or one that HAProxy balances. */
function singleServers(estate: Estate): (address: string, port: number) => boolean {
  const members = new Set(estate.hosts.flatMap((host) => host.mycnf('wsrep_node_address')?.option.value ?? []));
  const balanced = new Set(
    serverProxies(estate)
      .filter((proxy) => serversOf(proxy).length > 1)
      .flatMap((proxy) => serversOf(proxy).map(({ address, port }) => `${address}:${port ?? ''}`)),
  );
  return (address, port) => members.has(address) || balanced.has(`${address}:${port}`);
}

/** Other plugins route by themselves, and l3_ha came with Juno, which left the RPC drivers of openstack.common. */
function hasHaRouters({ document }: AuditFile<'oslo'>): boolean {
  const value = (key: string) => iniOption(document, 'DEFAULT', key)?.value ?? '';
  const isOld = value('l3_ha') === '' && value('rpc_backend').includes('.openstack.common.');
  return !isOld && /ml2|[{$<]/i.test(value('core_plugin')) && !/odl|dragonflow|df-l3|midonet|onos|arista|cisco/i.test(value('service_plugins')); // prettier-ignore
}

/** Behind a floating address or a balancer there may be any number of servers. */
function isInFront(estate: Estate, connection: string): boolean {
  const host = /^\w+:([\w.-]+):\d+$/.exec(connection)?.[1];
  if (host === undefined) return false;
  const floating = [...estate.of('keepalived'), ...estate.of('pacemaker')].flatMap(({ text }) => [...text.matchAll(/virtual_ipaddress\s*\{([^}]{0,999})|\bip(?:=|" value=)"?([\d.]+)/g)].flatMap(([, block, one]) => (block ?? one ?? '').split(/[\s/]+/))); // prettier-ignore
  return /(?:^|[.-])(?:vip|lb|svc)(?:$|[.-])/.test(host) || floating.includes(host);
}

function usesOvn(estate: Estate): boolean {
  return estate.of('oslo').some((file) => /\bovn\b/.test(iniOption(file.document, 'ml2', 'mechanism_drivers')?.value ?? '') || /ovn/i.test(iniOption(file.document, 'DEFAULT', 'service_plugins')?.value ?? '') || iniOption(file.document, 'ovn', 'ovn_nb_connection') !== undefined); // prettier-ignore
}

function lines(file: AuditFile): readonly { readonly text: string; readonly line: number }[] {
  return file.text.split('\n').map((text, index) => ({ text, line: index + 1 }));
}

/** By a unit, by fstab, or by Pacemaker. */
function isOnSharedMount(estate: Estate, file: AuditFile, directory: string): boolean {
  const host = estate.hostOf(file);
  const points = [
    ...host.of('fstab').flatMap(({ text }) => [...text.matchAll(/^[ \t]*[^#\s]\S*[ \t]+(\S+)[ \t]+(?:nfs4?|(?:fuse\.)?(?:glusterfs|ceph)|cifs|gfs2|ocfs2|gpfs|lustre)\s/gm)]),
    ...estate.of('pacemaker').flatMap(({ text }) => [...text.matchAll(/\bdirectory(?:" value)?="?(\/[^\s"]+)/g)]),
  ].map(([, point = '']) => point.replace(/\/?$/, '/')); // prettier-ignore
  const hasUnit = host.of('unit').some(({ path, text }) => path.endsWith('.mount') && /^Where=.*(?:glance|images)/m.test(text)); // prettier-ignore
  return hasUnit || points.some((point) => point.includes('glance') || `${directory}/`.startsWith(point));
}

/** The servers make no routers that have a second host. */
function lacksVrrp(estate: Estate): boolean {
  const servers = neutronServers(estate);
  const isOff = (file: AuditFile<'oslo'>) => !hasGaps(file) && /^(?:false|no|off|0)$/i.test(iniOption(file.document, 'DEFAULT', 'l3_ha')?.value ?? 'false'); // prettier-ignore
  return servers.length > 0 && servers.every(isOff);
}
