// KA: statements that keepalived drops or reads as something else, and what hosts of one virtual router must have equal.
// Manual: keepalived.conf(5); messages are those of vrrp_parser.c and vrrp.c of keepalived 2.x.
import type { PlacedNode } from '../../../formats/keepalived-conf-read.ts';
import type { AuditFile } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { hasGaps } from '../../views/gaps.ts';
import { isOpen } from '../../views/vrrp-statements.ts';
import type { VrrpInstance } from '../../views/vrrp.ts';
import { bare, blockNamed, blocksOf, commandOf, contests, elections, entries, globalDefs, numberOf, placeOf, priorityOf, scripts, setting, vrrpInstances, vrrpVersion } from '../../views/vrrp.ts'; // prettier-ignore

const MANUAL = 'keepalived.conf(5)';
/** The same limit as for servers behind HAProxy (HA08): later than this, users are the first to notice. */
const LATE_CHECK_SECONDS = 10;
const PASSWORD_LENGTH = 8;
/** The priority of a host whose own address it is. */
const OWNER = 255;

const rules: readonly Rule[] = [
  {
    id: 'KA22', letter: 'C', effect: 'outage', source: `${MANUAL}: script (exit status 0 is success)`,
    title: 'A check that always succeeds',
    explanation: 'The address stays on a host whose service died: the cloud is down while all hosts are up.',
    remediation: 'Let the script ask the proxy, for example `script "/usr/bin/curl -fsS -m 1 -o /dev/null http://127.0.0.1:8404/"`.',
    evaluate: (estate) => estate.of('keepalived').flatMap((file) => scripts(file).flatMap((script) => {
      const command = setting(script, 'script');
      return command !== undefined && /^(?:(?:\/\S*\/)?true|:|exit 0)$/.test(commandOf(script).trim()) ? [hit(file, command, 'this check never fails')] : [];
    })),
  },
  {
    id: 'KA23', letter: 'C', effect: 'outage', source: `${MANUAL}: interface, virtual_router_id (1 to 255)`,
    title: 'A virtual router that keepalived does not run',
    explanation: 'Without an interface or a valid id keepalived ends with a permanent error: this host never takes this address, nor those of its other instances.',
    remediation: 'Write `interface NAME` and a `virtual_router_id` from 1 to 255, the same on every host.',
    missesLines: true,
    evaluate: (estate) => vrrpInstances(estate).flatMap(({ file, node, name }) => {
      if (includes(file) || hasGaps(file)) return [];
      // The paste ends inside the instance.
      if (file.problems.length > 0 && node === file.document.nodes.at(-1) && setting(node, 'virtual_ipaddress') === undefined) return [];
      const id = setting(node, 'virtual_router_id');
      // Who shows only the lines about a check leaves out the address too.
      const isCutShort = file.isCopy && ['virtual_ipaddress', 'priority', 'state'].every((key) => setting(node, key) === undefined) && id === undefined;
      const doubt = isCutShort ? { isUnsure: true as const } : {};
      return [
        // With unicast peers the host finds the way by itself.
        ...(setting(node, 'interface')?.words[1] === undefined && setting(node, 'unicast_peer') === undefined ? [hit(file, node, { message: `${name} has no interface`, write: 'interface eth0', ...doubt })] : []),
        ...(id === undefined ? [hit(file, node, { message: `${name} has no virtual_router_id`, write: 'virtual_router_id 51', ...doubt })] : []),
        ...(id !== undefined && !within(id, 1, 255) && !isOpen(id.words[1] ?? '') ? [hit(file, id, `${id.words[1] ?? 'nothing'} is no router id from 1 to 255`)] : []),
      ];
    }),
  },
  {
    id: 'KA24', letter: 'H', effect: 'upkeep', source: `${MANUAL}: priority (1 to 255), advert_int`,
    title: 'A priority out of range',
    explanation: 'keepalived takes 100 instead: another host has the address than the file says.',
    remediation: 'Write a priority from 1 to 254.',
    evaluate: (estate) => vrrpInstances(estate).flatMap(({ file, node }) => {
      const priority = setting(node, 'priority');
      return priority === undefined || within(priority, 1, 255) ? [] : [hit(file, priority, `${priority.words[1] ?? 'nothing'} is no priority from 1 to 255`)];
    }),
  },
  {
    id: 'KA25', letter: 'C', effect: 'outage', source: 'RFC 5798 section 5.2.3: the virtual router id names the virtual router; comparison of the hosts',
    title: 'Hosts have one address in different virtual routers',
    explanation: 'The hosts do not hear each other’s adverts: each takes the address, and connections break at random.',
    remediation: 'Write the same virtual_router_id on all hosts that share the address.',
    evaluate: (estate) => {
      const owners = new Map<string, VrrpInstance>();
      return vrrpInstances(estate).flatMap((instance) => {
        const id = setting(instance.node, 'virtual_router_id');
        const addresses = addressesOf(instance);
        const shared = addresses.map((address) => owners.get(address)).find((owner) => owner !== undefined);
        for (const address of addresses) if (!owners.has(address)) owners.set(address, instance);
        const other = setting(shared?.node, 'virtual_router_id');
        return id === undefined || other === undefined || shared === undefined || (shared.file === instance.file && shared.name !== instance.name) || other.words[1] === id.words[1] ? [] : [hit(instance.file, id, `router id ${id.words[1] ?? ''} here, ${other.words[1] ?? ''} ${shared.file === instance.file ? `on line ${other.line}` : `in ${shared.file.path}`}, for the same address`)];
      });
    },
  },
  {
    id: 'KA26', letter: 'C', effect: 'outage', source: `${MANUAL}: authentication; vrrp.c drops adverts with another password (VRRPv2); comparison of the hosts`,
    title: 'VRRP passwords differ between hosts',
    explanation: 'Hosts drop each other’s adverts and each takes the address: connections break at random.',
    remediation: 'Write the same authentication block on all hosts of the virtual router.',
    evaluate: (estate) => contests(estate).flatMap((group) => {
      const [first, ...others] = group.filter((instance) => vrrpVersion(instance) === 2);
      return first === undefined ? [] : others.filter((instance) => passwordOf(instance) !== passwordOf(first)).map((instance) => hit(instance.file, placeOf(instance, 'authentication'), first.file === instance.file ? `not the authentication of the instance on line ${first.node.line}` : `not the authentication of ${first.file.path}`));
    }),
  },
  {
    id: 'KA27', letter: 'C', effect: 'outage', source: `${MANUAL}: track_script; keepalived logs "track script NAME not found, ignoring"`,
    title: 'A check of this name is not defined',
    explanation: 'keepalived passes over it with one line in the log: nothing is checked, and the address stays on a host whose service is dead.',
    remediation: 'Write the name of a vrrp_script.',
    missesLines: true,
    evaluate: (estate) => estate.of('keepalived').flatMap((file) => includes(file) || isExcerpt(file) || hasGaps(file) ? [] : unknownScripts(file)),
  },
  {
    id: 'KA83', letter: 'H', effect: 'outage', source: `${MANUAL}: track_script`,
    title: 'A check is tracked, and the file has only instances',
    explanation: 'Unless its vrrp_script stands in a part that is not shown, keepalived passes over it, and the address stays on a host whose service is dead.',
    remediation: 'Write the vrrp_script above the instance.',
    evaluate: (estate) => estate.of('keepalived').flatMap((file) => !includes(file) && isExcerpt(file) ? unknownScripts(file) : []),
  },
  {
    id: 'KA28', letter: 'M', effect: 'slow', source: `${MANUAL}: interval, fall of a vrrp_script`,
    title: 'A dead proxy keeps the address for long',
    explanation: 'Until fall x interval has passed, the address leads to a proxy that does not answer: nobody can use the cloud.',
    remediation: 'Write `interval 2` and `fall 2`.',
    evaluate: (estate) => estate.of('keepalived').flatMap((file) => scripts(file).flatMap((script) => {
      const delay = numberOf(script, 'interval', 1) * numberOf(script, 'fall', 1);
      return delay > LATE_CHECK_SECONDS ? [hit(file, setting(script, 'interval') ?? script, `a failure counts after ${delay} s`)] : [];
    })),
  },
  {
    id: 'KA29', letter: 'C', effect: 'outage', source: `${MANUAL}: nopreempt, weight`,
    title: 'A failed check lowers a priority that nobody acts on',
    explanation: 'The check fails and the priority falls, but with `nopreempt` no other host takes the address from a running keepalived: it stays on a host whose service is dead.',
    remediation: 'Remove the weight: a failed check then means FAULT, and the address moves.',
    evaluate: (estate) => elections(estate).filter((group) => group.some(waits)).flatMap((group) => group.flatMap((instance) => {
      const others = group.filter(({ file }) => file !== instance.file);
      return (others.length === 0 ? [instance] : others).every(waits) ? weights(instance).map((place) => hit(instance.file, place, `${instance.name} keeps its address when this check fails`)) : [];
    })),
  },
  {
    id: 'KA30', letter: 'C', effect: 'outage', source: `${MANUAL}: vrrp_strict, strict_mode, accept`,
    title: 'Strict mode drops what is sent to the address',
    explanation: 'Keepalived adds a firewall rule that drops every packet to the floating address: the host has it, and nobody reaches a service of this host by it.',
    remediation: 'Remove `vrrp_strict` and `no_accept`.',
    evaluate: (estate) => vrrpInstances(estate).flatMap((instance) => {
      const { file, node, name } = instance;
      const own = setting(node, 'strict_mode');
      const strict = setting(node, 'no_accept') ?? (own === undefined ? setting(globalDefs(file), 'vrrp_strict') : /^(?:off|no|false)$/.test(own.words[1] ?? '') ? undefined : own);
      // Strict mode takes `accept` back in version 2, which is the default for IPv4.
      const isThird = (setting(node, 'version') ?? setting(globalDefs(file), 'vrrp_version'))?.words[1] === '3' || entries(node, 'virtual_ipaddress')[0]?.words[0]?.includes(':') === true;
      const accepts = (isThird && setting(node, 'accept') !== undefined) || priorityOf(node) === OWNER;
      return strict === undefined || accepts ? [] : [hit(file, strict, `the addresses of ${name} do not answer${setting(globalDefs(file), 'vrrp_iptables')?.words.length === 1 ? ', except in old releases, where vrrp_iptables alone leaves the rule out' : ''}`)];
    }),
  },
]; // prettier-ignore

export default rules;

/** Leaves the address where it is; keepalived passes over `nopreempt` beside `state MASTER`. */
function waits({ node }: VrrpInstance): boolean {
  return setting(node, 'nopreempt') !== undefined && setting(node, 'state')?.words[1] !== 'MASTER';
}

/** Where what an instance tracks has a weight, so that its failure is no FAULT. */
function weights({ file, node }: VrrpInstance): readonly PlacedNode[] {
  const isWeight = (text: string | undefined): boolean => text !== undefined && Number(text) !== 0;
  return ['script', 'process', 'interface'].flatMap((kind) =>
    entries(node, `track_${kind}`).flatMap((entry) => {
      const inline = entry.words.indexOf('weight');
      if (inline > 0) return isWeight(entry.words[inline + 1]) ? [entry] : [];
      if (kind === 'interface') return [];
      const block = blockNamed(file, `vrrp_${kind === 'script' ? kind : 'track_process'}`, entry.keyword);
      const weight = setting(block, 'weight');
      return weight !== undefined && isWeight(weight.words[1]) ? [weight] : [];
    }),
  );
}

/** What stands in another file may be what is missing here. */
function includes(file: AuditFile<'keepalived'>): boolean {
  return file.view(hasIncludes);
}

function hasIncludes({ text }: AuditFile): boolean {
  return /^[ \t]*include[a-z]*\s/m.test(text);
}

function within({ words }: PlacedNode, least: number, most: number): boolean {
  const value = Number(words[1]);
  return Number.isInteger(value) && value >= least && value <= most;
}

function addressesOf({ node }: VrrpInstance): readonly string[] {
  return entries(node, 'virtual_ipaddress').map(({ words }) => bare(words[0] ?? ''));
}

/** What other hosts compare: the kind and the characters that count. */
function passwordOf({ node }: VrrpInstance): string {
  const block = setting(node, 'authentication');
  const kind = setting(block, 'auth_type')?.words[1] ?? 'none';
  return `${kind} ${(setting(block, 'auth_pass')?.words[1] ?? '').slice(0, PASSWORD_LENGTH)}`;
}

function isExcerpt(file: AuditFile<'keepalived'>): boolean {
  return scripts(file).length + blocksOf(file, 'global_defs').length === 0;
}

function unknownScripts(file: AuditFile<'keepalived'>): readonly Hit[] {
  const known = new Set(scripts(file).map(({ words }) => words[1]));
  const holders = ['vrrp_instance', 'vrrp_sync_group'].flatMap((kind) => blocksOf(file, kind));
  return holders
    .flatMap((node) => entries(node, 'track_script'))
    .filter(({ words }) => words[0] !== undefined && !known.has(words[0]))
    .map((entry) => hit(file, entry, `there is no vrrp_script ${entry.words[0] ?? ''}`));
}
