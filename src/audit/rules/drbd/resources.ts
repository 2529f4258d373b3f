// ST: resources of DRBD that drbdadm refuses, or whose hosts never connect.
// Manual: drbd.conf(5); the checks of drbdadm are in drbd-utils, user/v9/drbdadm_postparse.c
import { deepStatementsOf, statementsOf } from '../../../formats/brace-conf-read.ts';
import type { BraceStatement } from '../../../formats/brace-conf-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { hit } from '../../rule.ts';
import type { Rule } from '../../rule.ts';
import { homeOf } from '../../views/drbd-words.ts';
import { eachResource, eachResourceWith, isSet, shortName, textOf } from '../../views/drbd.ts';
import type { Resource } from '../../views/drbd.ts';
import { isStandIn } from '../../views/stand-ins.ts';

const DRBD = 'drbd.conf(5)';
const REFUSED = 'drbdadm refuses the configuration: the resource does not come up at the next start.';

const rules: readonly Rule[] = [
  {
    id: 'ST20', letter: 'C', effect: 'outage', source: `${DRBD}: on (the name is that of \`uname -n\`); drbdadm: "not defined in your config (for this host)"`,
    title: 'A DRBD resource calls its host by another name than the host has',
    explanation: 'drbdadm finds no section for this host, and the resource does not come up.',
    remediation: 'Write after `on` what `uname -n` prints there.',
    evaluate: (estate) => eachResource(estate, ({ file, hosts }) => {
      const own = estate.hostOf(file).of('identity').find(({ name }) => name.endsWith('/hostname'))?.text.split('\n', 1)[0]?.trim() ?? '';
      if (own === '') return [];
      const names = hosts.flatMap(({ words }) => words.slice(1));
      const near = names.find(({ text }) => shortName(text) === shortName(own));
      if (near === undefined || names.some(({ text }) => text.toLowerCase() === own.toLowerCase())) return [];
      // The tools of DRBD 9 compare domains only where both names have one.
      const isRefusedByAll = own.includes('.') && near.text.includes('.');
      if (isRefusedByAll) return [hit(file, near, { message: `the host is called ${own}, not ${near.text}`, write: `on ${own}` })];
      const isOf9 = hosts.some(({ block = [] }) => statementsOf(block, 'node-id').length > 0);
      return isOf9 ? [] : [hit(file, near, { message: `the host is called ${own}, not ${near.text}: DRBD 9 takes that, 8.4 does not`, write: `on ${own}`, isUnsure: true })];
    }),
  },
  {
    id: 'ST21', letter: 'C', effect: 'outage', source: 'drbdadm: "conflicting use of"',
    title: 'Two DRBD resources have one port, device or disk',
    explanation: REFUSED,
    remediation: 'Give each resource a port, a minor and a disk of its own; remove copies of files that end in .res.',
    evaluate: (estate) => {
      const first = new Map<string, string>();
      return eachResource(estate, (resource) => flatMapped(claims(resource), ({ host, statement }) => {
        const key = [resource.file.host, resource.file.name.replace(/[^/]*$/, ''), host, textOf(statement)].join('\0');
        const other = first.get(key) ?? resource.name;
        first.set(key, other);
        return other === resource.name ? [] : [hit(resource.file, statement, `\`${textOf(statement)}\` on ${host} is also in ${other}`)];
      }).slice(0, 1));
    },
  },
  {
    id: 'ST22', letter: 'C', effect: 'outage', source: 'drbdadm: "Use explicit \'connection\' sections (or a \'connection-mesh\' section) with more than two \'on\' sections"',
    title: 'Three hosts of a DRBD resource without connections',
    explanation: 'DRBD connects two hosts by itself. With more it makes no connection at all, and nothing is copied.',
    remediation: 'Write `connection-mesh { hosts A B C; }` into the resource, and a `node-id` for each host. This needs DRBD 9.',
    missesLines: true,
    evaluate: (estate) => eachResource(estate, ({ file, node, name, body, hosts }) => hosts.length < 3 || body.some(({ words }) => /^(?:connection|template-file|include)/.test(words[0]?.text ?? '')) ? [] : [hit(file, node, `${name} has ${hosts.length} hosts and no connection-mesh`)]),
  },
  {
    id: 'ST23', letter: 'C', effect: 'data', source: `${DRBD}: address`,
    title: 'A host of a DRBD resource has a loopback address',
    explanation: 'The hosts never connect: what is written on one never reaches the other.',
    remediation: 'Write the address of the replication network.',
    evaluate: (estate) => eachResource(estate, ({ file, body, hosts }) => hosts.length < 2 || deepStatementsOf(body, 'proxy').length > 0 ? [] : hosts.flatMap(({ block }) => statementsOf(block ?? [], 'address')).filter(({ words }) => words.at(-1)?.text.startsWith('127.') === true).map((address) => hit(file, address, textOf(address)))),
  },
  {
    id: 'ST24', letter: 'M', effect: 'exposure', source: `${DRBD}: cram-hmac-alg, shared-secret: peer authentication requires both`,
    title: 'A secret of DRBD that is not used',
    explanation: 'Without cram-hmac-alg the peer is not asked for the secret: whoever has its address gets the data.',
    remediation: 'Write `cram-hmac-alg sha256;` beside shared-secret, on all hosts. They do not connect until all have run `drbdadm adjust`.',
    evaluate: (estate) => eachResourceWith(estate, /^shared-secret$/, (resource) => {
      const [secret] = deepStatementsOf(resource.body, 'shared-secret');
      return secret === undefined || isSet(estate, resource, /^cram-hmac-alg\b/) ? [] : [hit(resource.file, secret, `${resource.name} has shared-secret and no cram-hmac-alg`)];
    }),
  },
  {
    id: 'ST25', letter: 'H', effect: 'outage', source: 'drbd-utils: scripts/crm-fence-peer.sh places a constraint that only crm-unfence-peer.sh removes',
    title: 'DRBD bans its peer and never lifts the ban',
    explanation: 'After the first break of the replication the other host is never promoted again, although its data is current.',
    remediation: 'Write `unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";` under handlers (DRBD 8.4: `after-resync-target` with crm-unfence-peer.sh).',
    evaluate: (estate) => eachResourceWith(estate, /^fence-peer$/, (resource) => {
      const handler = deepStatementsOf(resource.body, 'fence-peer').find((one) => textOf(one).includes('crm-fence-peer'));
      return handler === undefined || isSet(estate, resource, /crm-unfence-peer/) ? [] : [hit(resource.file, handler, `${resource.name} has crm-fence-peer and no crm-unfence-peer`)];
    }),
  },
  {
    id: 'ST33', letter: 'C', effect: 'outage', source: 'drbd-utils: user/v9/config_flags.c, user/v84/config_flags.c',
    title: 'An option of DRBD in the wrong section',
    explanation: REFUSED,
    remediation: 'Move it into the section named; `drbdadm dump all` checks the files.',
    evaluate: (estate) => estate.of('drbd').flatMap((file) => {
      const inUse = file.document.statements.filter(({ words }) => /^(?:resource|common)$/.test(words[0]?.text ?? ''));
      const sections = [...flatMapped(inUse, ({ block = [] }) => block), ...file.document.statements].filter(({ words }) => /^(?:net|disk|handlers|startup|options)$/.test(words[0]?.text ?? ''));
      return sections.flatMap(({ words, block = [] }) => block.flatMap((option) => {
        const [section, key = ''] = [words[0]?.text, option.words[0]?.text];
        const home = homeOf(key);
        return home === undefined || home === section ? [] : [hit(file, option, `${key} belongs into ${home}, not ${section ?? ''}`)];
      }));
    }),
  },
  {
    id: 'ST34', letter: 'C', effect: 'outage', source: 'drbdadm: "conflicting use of node-id"; https://github.com/LINBIT/linstor-server/issues/150',
    title: 'Two hosts of a DRBD resource have one node-id',
    explanation: REFUSED,
    remediation: 'Give each host its own number. A host whose metadata exists keeps the number it has.',
    evaluate: (estate) => eachResourceWith(estate, /^node-id$/, ({ file, name, hosts }) => {
      const ids = hosts.flatMap(({ block = [] }) => statementsOf(block, 'node-id').slice(0, 1));
      return ids.filter((id) => ids.find((other) => textOf(other) === textOf(id)) !== id).map((id) => hit(file, id, `${textOf(id)} twice in ${name}`));
    }),
  },
  {
    id: 'ST35', letter: 'C', effect: 'outage', source: 'DRBD: drbd/drbd_nl.c, ERR_NOT_PROTO_C: "Protocol C required"',
    title: 'Two primaries without protocol C',
    explanation: 'The kernel refuses the connection: the hosts never replicate.',
    remediation: 'Write `protocol C;`, or remove allow-two-primaries.',
    evaluate: (estate) => eachResourceWith(estate, /^allow-two-primaries$/, ({ file, name, body }) => {
      // What stands in a connection is of that one only.
      const own = [...body, ...statementsOf(body, 'net').flatMap(({ block = [] }) => block)];
      const protocol = statementsOf(own, 'protocol').find((one) => /^protocol [AB]$/i.test(textOf(one)));
      return protocol !== undefined && own.some((one) => /^allow-two-primaries(?: yes)?$/.test(textOf(one))) ? [hit(file, protocol, `${name} allows two primaries with ${textOf(protocol)}`)] : [];
    }),
  },
]; // prettier-ignore

export default rules;

/** What the resource takes for itself on each host: the host's own statement, else that of the resource. */
function claims({ body, hosts }: Resource): readonly { readonly host: string; readonly statement: BraceStatement }[] {
  const shared = body.filter((one) => one.block === undefined);
  return flatMapped(hosts, ({ words, block = [] }) =>
    flatMapped(['address', 'device', 'disk'], (key) => {
      const [statement] = [...statementsOf(block, key), ...statementsOf(shared, key)].filter(
        (one) => one.block === undefined,
      );
      // An address without a port gets it from its connection; `disk none` is no disk.
      const text = statement === undefined ? '' : textOf(statement);
      const isOwn = statement !== undefined && /:\d+$|\/dev\/|minor \d/.test(text) && !isStandIn(text);
      return isOwn ? [{ host: words[1]?.text ?? '', statement }] : [];
    }),
  );
}
