// DR: policies of DRBD that lack their other half, or that do not fit the number of hosts.
// Manual: drbd.conf(5)
import { deepStatementsOf, statementsOf } from '../../../formats/brace-conf-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import type { Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { eachNamed, eachResource, eachResourceWith, isSet, shortName, textOf } from '../../views/drbd.ts';
import { isStandIn } from '../../views/stand-ins.ts';
import { clusterFiles } from '../../views/cluster-files.ts';

const DRBD = 'drbd.conf(5)';
const TWO_PRIMARIES = /^allow-two-primaries(?: yes)?$/;
const FENCING = /^fencing resource-/;

const rules: readonly Rule[] = [
  {
    id: 'DR09', letter: 'M', effect: 'data', source: `${DRBD}: after-sb-0pri, after-sb-1pri, after-sb-2pri`,
    title: 'DRBD throws away the changes of one host after a split brain',
    explanation: 'The policy chooses by time or amount, not by worth. What users wrote on the losing host is gone without a question.',
    remediation: 'Write `after-sb-0pri discard-zero-changes;` and `disconnect` for the others, and prevent split brain by fencing or quorum.',
    evaluate: (estate) => matching(estate, /^after-sb-/, /^after-sb-\dpri (?:discard-(?:(?:younger|older)-primary|least-changes|local|remote|node-\S+)|violently-as0p)$/),
  },
  {
    id: 'DR10', letter: 'H', effect: 'data', source: `${DRBD}: allow-two-primaries, fencing`,
    title: 'Two primaries without fencing',
    explanation: 'Each break of the link is a split brain at once. And both hosts may mount the device only with GFS2 or OCFS2: ext4 and XFS do not see the writes of the other, and are destroyed.',
    remediation: 'Remove allow-two-primaries, or write `fencing resource-and-stonith;` with a fence-peer handler and use a cluster file system.',
    evaluate: (estate) => eachResourceWith(estate, /^allow-two-primaries$/, (resource) => {
      const two = deepStatementsOf(resource.body).find((one) => TWO_PRIMARIES.test(textOf(one)));
      return two === undefined || isSet(estate, resource, /^fencing resource-|^quorum (?!off)/) ? [] : [hit(resource.file, two, `${resource.name} allows two primaries, and no fencing is set here`)];
    }),
  },
  {
    id: 'DR11', letter: 'H', effect: 'outage', source: `${DRBD}: become-primary-on, allow-two-primaries; drbdadm: "Ignoring deprecated become-primary-on"`,
    title: 'become-primary-on cannot work here',
    explanation: 'Only the init script of DRBD 8 reads it. `both` needs allow-two-primaries, and under Pacemaker nothing else may promote.',
    remediation: 'Under Pacemaker remove it, and disable the drbd service at boot. For two primaries write `allow-two-primaries yes;` into net, with fencing and a cluster file system.',
    evaluate: (estate) => {
      const isManaged = estate.view(clusterFiles).some(({ document }) => document.resources.some(({ agent }) => agent.endsWith(':drbd')));
      return eachResourceWith(estate, /^become-primary-on$/, (resource) => deepStatementsOf(resource.body, 'become-primary-on').flatMap((one) => {
        if (isManaged) return [hit(resource.file, one, 'Pacemaker promotes DRBD too')];
        return textOf(one).endsWith(' both') && !isSet(estate, resource, TWO_PRIMARIES) ? [hit(resource.file, one, 'both, without allow-two-primaries here')] : [];
      }));
    },
  },
  {
    id: 'DR12', letter: 'H', effect: 'data', source: `${DRBD}: fencing, fence-peer`,
    title: 'DRBD has only one half of its fencing',
    explanation: 'The handler is called only with a `fencing` policy. The policy without a handler refuses a promotion while the peer is away, or freezes all I/O.',
    remediation: 'Write both: `fencing resource-and-stonith;` (or resource-only) under net (DRBD 8.4: disk), and `fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh";` with its unfence-peer under handlers (DRBD 8.4: crm-fence-peer.sh).',
    evaluate: (estate) => eachResourceWith(estate, /^(?:fencing|fence-peer)$/, (resource) => deepStatementsOf(resource.body).flatMap((one) => {
      const text = textOf(one);
      if (FENCING.test(text)) return isSet(estate, resource, /^(?:fence|outdate)-peer /) ? [] : [hit(resource.file, one, `${resource.name} has fencing, and no fence-peer handler here`)];
      return text.startsWith('fence-peer ') && !isSet(estate, resource, FENCING) ? [hit(resource.file, one, `${resource.name} has a fence-peer handler, and no fencing here`)] : [];
    })),
  },
  {
    id: 'DR13', letter: 'M', effect: 'slow', source: `${DRBD}: resync-rate, c-max-rate (KiB/s without a unit)`,
    title: 'The resync of DRBD is held to less than a megabyte a second',
    explanation: 'A number without a unit is KiB/s. A resync takes days, and there is one good copy meanwhile.',
    remediation: 'Write the rate with M, such as `c-max-rate 100M;`: bytes, not bits.',
    // 250k is the default, which `drbdsetup show --show-defaults` prints.
    evaluate: (estate) => matching(estate, /rate$/, /^(?!resync-rate 250[kK]?$)(?:rate|resync-rate|c-max-rate) [1-9]\d{0,2}[kK]?$/),
  },
  {
    id: 'DR14', letter: 'L', effect: 'slow', source: `${DRBD}: resync-rate, c-plan-ahead, c-max-rate (100 MiB/s by default)`, versions: 'DRBD >= 8.4',
    title: 'resync-rate does not set the speed of the resync',
    explanation: 'A controller sets the speed unless c-plan-ahead is 0. It goes up to c-max-rate, and down to c-min-rate while the device is in use.',
    remediation: 'Write `c-max-rate` and `c-min-rate` into disk and raise `max-buffers` in net; or `c-plan-ahead 0;` for a fixed rate.',
    evaluate: (estate) => estate.of('drbd').some(({ text }) => /^[^#\n]{0,200}\bc-(?:plan-ahead|max-rate)\b/m.test(text)) ? [] : matching(estate, /^resync-rate$/i, /^resync-rate \d+[MG]$/i).slice(0, 1).map((found) => ({ ...found, message: `${found.message} is only where it starts` })),
  },
  {
    id: 'DR15', letter: 'H', effect: 'outage', source: 'drbd-utils 9.22, `drbdadm dump`: "is used for both endpoints", "There is no \'on\' section for hostname"',
    title: 'The hosts of a DRBD resource cannot be told apart or found',
    explanation: 'drbdadm refuses the resource: it does not come up.',
    remediation: 'Give each host its own address, and write in `hosts` the names that stand after `on`.',
    evaluate: (estate) => eachResource(estate, ({ file, body, hosts }) => {
      const names = new Set(flatMapped(hosts, ({ words }) => words.slice(1).map(({ text }) => shortName(text))));
      const meshed = hosts.length === 0 ? [] : deepStatementsOf(body, 'hosts').flatMap(({ words }) => words.slice(1)).filter(({ text }) => !names.has(shortName(text)));
      const addresses = flatMapped(hosts, ({ block = [] }) => statementsOf(block, 'address')).filter((one) => / (?!127\.|0\.)\d+(?:\.\d+){3}:\d+$/.test(textOf(one)) && !isStandIn(textOf(one)));
      const first = new Map(addresses.toReversed().map((one) => [textOf(one), one]));
      return [...meshed.map((word) => hit(file, word, `no section is \`on ${word.text}\``)), ...addresses.filter((one) => first.get(textOf(one)) !== one).map((one) => hit(file, one, `two hosts have the ${textOf(one)}`))];
    }),
  },
  {
    id: 'DR16', letter: 'H', effect: 'outage', source: `${DRBD}: quorum`, versions: 'DRBD >= 9',
    title: 'Quorum of DRBD with two hosts',
    explanation: 'One of two is no majority: when a host fails, the other stops writing or cannot be promoted.',
    remediation: 'Add a third host, which may have `disk none;`, or use fencing in place of quorum.',
    evaluate: (estate) => eachResource(estate, ({ file, name, body, hosts }) => hosts.length !== 2 ? [] : deepStatementsOf(body, 'quorum').filter((one) => /^quorum (?:majority|all|[2-9])$/.test(textOf(one))).map((one) => hit(file, one, `${name} has two hosts and ${textOf(one)}`))),
  },
  {
    id: 'DR17', letter: 'H', effect: 'data', source: `${DRBD}: meta-disk`,
    title: 'The external metadata of DRBD lies on its own data disk',
    explanation: 'External metadata is written to the beginning of that device, where the data is. The disk cannot be attached.',
    remediation: 'Write `meta-disk internal;`, or name another device. Do not run create-md with this file: it overwrites the beginning of the disk.',
    evaluate: (estate) => eachResourceWith(estate, /^meta-disk$/, ({ file, node, body }) => [node, ...deepStatementsOf(body)].flatMap(({ block = [] }) => {
      const disk = statementsOf(block, 'disk').find((one) => one.block === undefined)?.words[1]?.text;
      return statementsOf(block, 'meta-disk').filter(({ words }) => disk?.startsWith('/dev/') === true && !isStandIn(disk) && words[1]?.text.replace(/\[.*/, '') === disk).map((one) => hit(file, one, `${disk ?? ''} is disk and meta-disk`));
    })),
  },
  {
    id: 'DR18', letter: 'L', effect: 'data', source: `${DRBD}: protocol`,
    title: 'DRBD confirms writes before the peer has them',
    explanation: 'With protocol A the last writes are missing on the peer after a crash of the Primary.',
    remediation: 'Write `protocol C;` on all hosts, unless the link is too slow for it.',
    evaluate: (estate) => matching(estate, /^protocol$/i, /^protocol A$/i),
  },
]; // prettier-ignore

export default rules;

/** Wherever it stands, also in an excerpt without its resource. */
function matching(estate: Estate, key: RegExp, text: RegExp): readonly Hit[] {
  return eachNamed(estate, key, ({ file, statement }) =>
    text.test(textOf(statement)) ? [hit(file, statement, textOf(statement))] : [],
  );
}
