// ST: Ceph and DRBD. How many copies there are, where, and what happens when two sides both think they are right.
// Manuals: Ceph pools and monitors; drbd.conf(5), drbdsetup(8)
import { deepStatementsOf, statementsOf } from '../../../formats/brace-conf-read.ts';
import type { BraceStatement } from '../../../formats/brace-conf-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import { iniOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { showsCluster } from '../../views/clusters.ts';
import { isStandIn } from '../../views/stand-ins.ts';
import { monitorsIn } from '../../views/ceph-monitors.ts';
import { clusterFiles } from '../../views/cluster-files.ts';

const DRBD = 'drbd.conf(5)';

interface Resource {
  readonly file: AuditFile<'drbd'>;
  readonly node: BraceStatement;
  readonly name: string;
  /** By their first word: the resource's own, else those of the `common` block. */
  readonly settings: ReadonlyMap<string | undefined, BraceStatement>;
  readonly hasCommon: boolean;
  readonly hosts: number;
}

const rules: readonly Rule[] = [
  {
    id: 'ST01', letter: 'C', effect: 'data', source: 'Ceph documentation: pools, size and min_size',
    title: 'New pools accept writes with one copy left, or none without all',
    explanation: 'With min_size 1 the last disk holds the only copy of new data; with min_size = size any failed disk stops all I/O.',
    remediation: 'Write osd_pool_default_size = 3 and osd_pool_default_min_size = 2.',
    evaluate: (estate) => estate.of('ceph').flatMap((file) => {
      const least = iniOption(file.document, 'global', 'osd_pool_default_min_size');
      const size = Number(iniOption(file.document, 'global', 'osd_pool_default_size')?.value ?? 3);
      const value = Number(least?.value);
      return least === undefined || Number.isNaN(value + size) || value === 0 || (value >= 2 && value < size) ? [] : [hit(file, least, `min_size ${value} of size ${size}`)];
    }),
  },
  {
    id: 'ST02', letter: 'C', effect: 'outage', source: 'Ceph documentation: monitors need a majority, an odd number is advised',
    title: 'ceph.conf names too few monitors',
    explanation: 'If the cluster has no more, the loss of one takes the majority and all I/O stands still. If it has more, a client cannot start while those named are down. One monitor is at most a warning where nothing in the files shows a cluster.',
    remediation: 'Run three or five monitors, in different racks, and write all their addresses into mon_host.',
    evaluate: (estate) => estate.of('ceph').flatMap((file) => {
      const hosts = iniOption(file.document, 'global', 'mon_host') ?? iniOption(file.document, 'global', 'mon_initial_members');
      const named = monitorsIn(hosts?.value ?? '');
      const count = named.length;
      // One name in DNS may stand for all monitors, and a placeholder for any number.
      const isOpen = isStandIn(hosts?.value ?? '') || (hosts?.key === 'mon_host' && count === 1 && /^(?!v[12]:|[\da-f]{1,4}:[\da-f]{0,4}:)[a-z]/i.test(named[0] ?? ''));
      // Old files have a section for each monitor.
      const described = file.document.sections.filter(({ name }) => name.startsWith('mon.')).length;
      return hosts === undefined || Math.max(count, described) > 2 || isOpen ? [] : [hit(file, hosts, { message: count === 0 ? `${hosts.key} names no monitor` : `${count} ${count === 1 ? 'monitor' : 'monitors'}`, ...(hosts.key === 'mon_host' && (count > 0 || !file.isCopy) && (count !== 1 || !isSingle(estate, file)) ? {} : { isUnsure: true }) })];
    }),
  },
  {
    id: 'ST03', letter: 'C', effect: 'data', source: 'Ceph documentation: osd_crush_chooseleaf_type (0 is osd, 1 is host)',
    title: 'Copies may lie on one host',
    explanation: 'One host can hold all copies: with it the data is away, or gone. At most a warning where nothing in the files shows a cluster.',
    remediation: 'Write osd_crush_chooseleaf_type = 1, and rules with `step chooseleaf ... type host`. The option counts only for a new cluster; a changed rule moves much data, and needs a host for each copy.',
    evaluate: (estate) => estate.of('ceph').flatMap((file) => {
      const type = iniOption(file.document, 'global', 'osd_crush_chooseleaf_type');
      return type?.value === '0' ? [hit(file, type, { message: 'copies are spread over disks, not hosts', ...(isSingle(estate, file) ? { isUnsure: true } : {}) })] : [];
    }),
  },
  {
    id: 'ST04', letter: 'C', effect: 'data', source: 'drbdsetup(8): fencing dont-care is the default',
    title: 'DRBD without fencing where the cluster promotes',
    explanation: 'When only the replication link fails, both sides go on: their data parts, and one side is thrown away.',
    remediation: 'Write `net { fencing resource-and-stonith; }` (DRBD 8.4: in disk) and a fence-peer handler, or with three nodes `options { quorum majority; }`.',
    missesLines: true,
    evaluate: (estate) => each(estate, (resource) => {
      const promoted = estate.view(clusterFiles).some(({ document }) => document.resources.some(({ agent }) => agent.endsWith(':drbd')));
      const fencing = setting(resource, 'fencing');
      const quorum = setting(resource, 'quorum')?.words[1]?.text ?? 'off';
      return !promoted || (fencing !== undefined && fencing.words[1]?.text !== 'dont-care') || quorum !== 'off' ? [] : [hit(resource.file, fencing ?? resource.node, `${resource.name} has neither fencing nor quorum`)];
    }),
  },
  {
    id: 'ST05', letter: 'H', effect: 'data', source: `${DRBD}: allow-two-primaries needs a cluster file system`,
    title: 'Two primaries',
    explanation: 'Mounted on both sides, an ordinary file system is destroyed.',
    remediation: 'Remove allow-two-primaries (live migration needs it for its moment only). GFS2 and OCFS2 need it, together with `fencing resource-and-stonith`.',
    evaluate: (estate) => each(estate, (resource) => {
      const option = setting(resource, 'allow-two-primaries');
      return option === undefined || option.words[1]?.text === 'no' ? [] : [hit(resource.file, option, `${resource.name} allows two primaries`)];
    }),
  },
  {
    id: 'ST06', letter: 'C', effect: 'outage', source: `${DRBD}: fencing, handlers fence-peer`,
    title: 'Fencing without a handler',
    explanation: 'After the loss of the peer I/O freezes for good.',
    remediation: 'Write `handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh"; }`. DRBD 8.4: the scripts without .9, and `after-resync-target` for unfence-peer.',
    missesLines: true,
    evaluate: (estate) => each(estate, (resource) => {
      const fencing = setting(resource, 'fencing');
      // The handler mostly stands in `common`, which is another file.
      const isKnown = resource.hasCommon || resource.file.name.startsWith('etc/') || setting(resource, 'handlers') !== undefined;
      return isKnown && fencing !== undefined && (fencing.words[1]?.text ?? '').startsWith('resource-') && (setting(resource, 'fence-peer') ?? setting(resource, 'outdate-peer')) === undefined ? [hit(resource.file, fencing, `${resource.name} has no fence-peer handler`)] : [];
    }),
  },
  {
    id: 'ST07', letter: 'H', effect: 'data', source: `${DRBD}: protocol, quorum`,
    title: 'Writes are confirmed before the peer has them, or three nodes without quorum',
    explanation: 'What was written last is missing after a failover.',
    remediation: 'Write `protocol C;`, and with three nodes `options { quorum majority; on-no-quorum io-error; }`.',
    evaluate: (estate) => each(estate, (resource) => {
      const protocol = setting(resource, 'protocol');
      if (protocol !== undefined && /^[AB]$/.test(protocol.words[1]?.text ?? '')) return [hit(resource.file, protocol, `${resource.name} uses protocol ${protocol.words[1]?.text ?? ''}`)];
      return resource.hosts > 2 && setting(resource, 'quorum') === undefined ? [hit(resource.file, resource.node, `${resource.name} has ${resource.hosts} nodes and no quorum`)] : [];
    }),
  },
  {
    id: 'ST08', letter: 'H', effect: 'data', source: `${DRBD}: after-sb-0pri, after-sb-1pri, after-sb-2pri`,
    title: 'Split brain is settled by throwing data away',
    explanation: 'After a cut one side’s writes vanish without a word.',
    remediation: 'Write `after-sb-1pri disconnect; after-sb-2pri disconnect;` and use fencing.',
    evaluate: (estate) => each(estate, (resource) => {
      if ((setting(resource, 'fencing')?.words[1]?.text ?? '').startsWith('resource-')) return [];
      return flatMapped(['after-sb-0pri', 'after-sb-1pri', 'after-sb-2pri'], (key) => {
        const policy = setting(resource, key);
        return policy !== undefined && /^discard-(?!zero)|^violently/.test(policy.words[1]?.text ?? '') ? [hit(resource.file, policy, `${resource.name}: ${key} ${policy.words[1]?.text ?? ''}`)] : [];
      });
    }),
  },
  {
    id: 'ST09', letter: 'M', effect: 'data', source: 'exports(5): async, sync',
    title: 'An NFS export that confirms writes before they are on disk',
    explanation: 'When the server fails, what instances wrote last is lost although they were told it is safe.',
    remediation: 'Write `sync` in the options of the export.',
    evaluate: (estate) => estate.of('exports').flatMap((file) => file.document.options.filter(({ value }) => /[(,]async[,)]/.test(value)).map((option) => hit(file, option, `${option.key} is exported async`))),
  },
  {
    id: 'ST10', letter: 'C', effect: 'data', source: `${DRBD}: on, address (of this host)`,
    title: 'Two hosts of a resource have one address',
    explanation: 'The hosts never connect: what is written on one never reaches the other, and a failover finds old data.',
    remediation: 'Write the own address of each host.',
    evaluate: (estate) => each(estate, (resource) => {
      // Behind DRBD Proxy each host speaks to its own loopback.
      if (resource.hosts < 2 || deepStatementsOf(resource.node.block ?? [], 'proxy').length > 0) return [];
      const addresses = (resource.node.block ?? []).filter(({ words }) => words[0]?.text === 'on').flatMap(({ block }) => deepStatementsOf(block ?? [], 'address'));
      const text = ({ words }: BraceStatement): string => words.slice(1).map((word) => word.text).join(' ');
      return [...grouped(addresses, text)].flatMap(([written, same]) => isStandIn(written) ? [] : same.slice(1)).map((address) => hit(resource.file, address, `${text(address)} is also the address of another host of ${resource.name}`));
    }),
  },
]; // prettier-ignore

export default rules;

/** Ceph on one host, as guides set it up. A second monitor shows a cluster, whatever the cloud above it is. */
function isSingle(estate: Estate, { document }: AuditFile<'ceph'>): boolean {
  const named = ['mon_host', 'mon_initial_members'].map((key) =>
    monitorsIn(iniOption(document, 'global', key)?.value ?? ''),
  );
  const described = document.sections.filter(({ name }) => name.startsWith('mon.'));
  return [...named, described].every(({ length }) => length < 2) && !estate.view(showsCluster);
}

function resources(estate: Estate): readonly Resource[] {
  const files = estate.of('drbd');
  return files.flatMap((file) => {
    const common = files.filter(({ host }) => host === file.host).flatMap(({ document }) => statementsOf(document.statements, 'common')); // prettier-ignore
    return statementsOf(file.document.statements, 'resource').map((node) => {
      const hosts = (node.block ?? []).filter(({ words }) => words[0]?.text === 'on').length;
      const all = flatMapped([...common, node], ({ block = [] }) => deepStatementsOf(block));
      const settings = new Map(all.map((statement) => [statement.words[0]?.text, statement]));
      return { file, node, name: node.words[1]?.text ?? '', settings, hasCommon: common.length > 0, hosts };
    });
  });
}

function each(estate: Estate, check: (resource: Resource) => readonly Hit[]): readonly Hit[] {
  return flatMapped(estate.view(resources), check);
}

function setting({ settings }: Resource, key: string): BraceStatement | undefined {
  return settings.get(key);
}
