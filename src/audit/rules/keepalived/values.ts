// KA: what stands behind a keyword and is dropped, or read as something else. Each case was given to `keepalived -t` 2.2.7.
// Manual: keepalived.conf(5)
import type { PlacedNode } from '../../../formats/keepalived-conf-read.ts';
import { lineOf } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { familyOf, isOpen, isWhole, statements } from '../../views/vrrp-statements.ts';
import type { Statement } from '../../views/vrrp-statements.ts';
import { bare, contests, entries, setting, vrrpInstances } from '../../views/vrrp.ts';
import type { VrrpInstance } from '../../views/vrrp.ts';
import { hasGaps } from '../../views/gaps.ts';

const MANUAL = 'keepalived.conf(5)';
const ANY = 4_294_967;
/** The widest range that a release takes. */
const RANGES: Readonly<Record<string, readonly [least: number, most: number]>> = {
  advert_int: [0.01, 255], preempt_delay: [0, 1000], version: [2, 3], vrrp_version: [2, 3], garp_master_delay: [0, ANY], garp_master_refresh: [0, ANY],
  interval: [0.001, ANY], timeout: [0, ANY], fall: [1, ANY], rise: [1, ANY], delay_loop: [0.000_001, ANY], connect_timeout: [0, ANY], connect_port: [1, 65_535],
  vrrp_startup_delay: [0, ANY], smtp_connect_timeout: [0, ANY], delay_before_retry: [0, ANY], misc_timeout: [0, ANY],
}; // prettier-ignore
const MOST_WEIGHT = 253;
const LISTS = ['virtual_ipaddress', 'virtual_ipaddress_excluded', 'unicast_peer', 'track_script', 'track_interface', 'track_process', 'virtual_routes']; // prettier-ignore
const WITH_VALUE = /^(?:dev|scope|broadcast|brd|label|peer|preferred_lft|track_group)$/;
const ALONE = /^(?:home|-?nodad|mngtmpaddr|noprefixroute|autojoin|no[_-]track|use_vmac)$/;
/** Keepalived sets the address all the same, without that part. */
const IS_SET = /(?:is no prefix length|is passed over)$/;
const LONGEST_NAME = 15;
const NOTIFY = ['notify', 'notify_master', 'notify_backup', 'notify_fault', 'notify_stop', 'notify_up', 'notify_down'];
/** What people give a script, and what no user is called. */
const ARGUMENT = /^(?:[-/>|&\d]|(?:start|stop|restart|reload|master|backup|fault)$)/i;

const rules: readonly Rule[] = [
  {
    id: 'KA48', letter: 'H', effect: 'errors', source: `${MANUAL}; lib/parser.c: "invalid number", "outside range"`,
    title: 'A number that Keepalived does not take',
    explanation: 'Keepalived says so in its log only and takes its default: times and weights are not those of the file. Where the value is missing, it may also end.',
    remediation: 'Write a plain number in the range, without a unit; times are seconds.',
    evaluate: (estate) => statements(estate, ...Object.keys(RANGES), 'weight').flatMap(numberFault),
  },
  {
    id: 'KA49', letter: 'C', effect: 'outage', source: 'keepalived lib/parser.c: "Block ... has extra parameters"',
    title: 'A list without its braces',
    explanation: 'Keepalived takes the following lines for the list: the address, peer or check does not count, and neither does what comes after it.',
    remediation: 'Write the keyword and `{`, one entry a line, then `}`.',
    evaluate: (estate) => statements(estate, ...LISTS, 'notification_email').filter(({ node, within }) => (within.startsWith('vrrp_') || (within === 'global_defs' && node.words.length > 1)) && node.block === undefined && !node.words.some(isOpen)).map(({ file, node }) => hit(file, node, { message: `${node.words[0] ?? ''} has no { }`, write: `${node.words[0] ?? ''} {\n  ${node.words.slice(1).join(' ')}\n}` })),
  },
  {
    id: 'KA50', letter: 'C', effect: 'outage', source: 'keepalived vrrp_ipaddress.c: "parsed invalid IP", "Unknown configuration entry"; vrrp.c: "No VIP specified"',
    title: 'A floating address that Keepalived does not set as it is written',
    explanation: 'The address is on no host, or on another interface or with another prefix than meant.',
    remediation: 'Write one address a line in virtual_ipaddress: `10.0.0.100/24 dev eth0`.',
    evaluate: (estate) => vrrpInstances(estate).flatMap(addressFaults),
  },
  {
    id: 'KA51', letter: 'C', effect: 'outage', source: 'keepalived vrrp_parser.c, vrrp.c: "malformed unicast peer address", "without any unicast peers"',
    title: 'Adverts that may reach no other host',
    explanation: 'Hosts that do not hear each other each take the address: connections break at random.',
    remediation: 'Write the fixed address of this host as unicast_src_ip, and those of the others in unicast_peer, one a line.',
    evaluate: (estate) => [...vrrpInstances(estate, 'unicast_peer', 'unicast_src_ip').flatMap(peerFaults), ...contests(estate).flatMap(copiedAddresses)],
  },
  {
    id: 'KA52', letter: 'H', effect: 'outage', source: 'keepalived core/notify.c: the first word is the command line, the second of a notify script its user; https://github.com/acassen/keepalived/issues/600', versions: 'Keepalived >= 1.3',
    title: 'Arguments of a script outside its quotes',
    explanation: 'A check runs without them; a notify script is dropped, because Keepalived takes the first of them for a user.',
    remediation: 'Put the command and its arguments into one pair of double quotes.',
    evaluate: (estate) => statements(estate, 'script', 'misc_path', ...NOTIFY).filter(losesArguments).map(({ file, node }) => hit(file, node.wordsAt[2] ?? node, { message: `\`${node.words[2] ?? ''}\` does not reach ${node.words[1] ?? ''}`, write: `${node.words[0] ?? ''} "${node.words.slice(1).join(' ')}"` })),
  },
  {
    id: 'KA53', letter: 'H', effect: 'outage', source: 'keepalived lib/parser.c before 1.4.2: only a space ends a word', versions: 'Keepalived < 1.4.2',
    title: 'No space before a brace',
    explanation: 'Older releases take the brace for a part of the word: the block is not read, and its check or address does not count.',
    remediation: 'Write a space before `{`.',
    evaluate: (estate) => {
      const old = estate.below('keepalived', '1.4.2');
      const joined = old === false ? [] : statements(estate, ...LISTS, 'vrrp_script', 'vrrp_instance', 'authentication', 'real_server', 'TCP_CHECK', 'HTTP_GET', 'SSL_GET', 'MISC_CHECK').filter(({ file, node }) => node.block !== undefined && /^[^#!"{]*\w\{/.test(lineOf(file, node.line)));
      return joined.map(({ file, node }) => old === true ? hit(file, node, `\`${node.words.at(-1) ?? ''}{\` is one word`) : { missing: 'the release of Keepalived: before 1.4.2 a block is not read without a space before its {' });
    },
  },
]; // prettier-ignore

export default rules;

function numberFault({ file, node, within }: Statement): readonly Hit[] {
  const [key = '', value = ''] = node.words;
  const range = key === 'weight' ? (within === 'vrrp_script' ? [-MOST_WEIGHT, MOST_WEIGHT] : []) : RANGES[key];
  const [least, most] = range ?? [];
  if (least === undefined || most === undefined || isOpen(value) || node.block !== undefined) return [];
  if (!/^[+-]?\d*\.?\d+$/.test(value)) return [hit(file, node, `${key} has ${value === '' ? 'no value' : `\`${value}\`, which is no number`}`)]; // prettier-ignore
  if (Number(value) >= least && Number(value) <= most) return [];
  return [
    hit(file, node, `${key} is ${value}; it may be ${most === ANY ? 'any number above 0' : `${least} to ${most}`}`),
  ];
}

function addressFaults({ file, node, name }: VrrpInstance): readonly Hit[] {
  const listed = [...entries(node, 'virtual_ipaddress'), ...entries(node, 'virtual_ipaddress_excluded')];
  const device = setting(node, 'interface');
  const alias = device !== undefined && /^\w+:\w+$/.test(device.words[1] ?? '') ? [hit(file, device, `${device.words[1] ?? ''} is a label of an address, no interface`)] : []; // prettier-ignore
  const empty =
    setting(node, 'virtual_ipaddress')?.block?.length === 0 && listed.length === 0 && isWhole(file) && !hasGaps(file);
  if (empty && setting(node, 'virtual_routes') === undefined) return [hit(file, node, `${name} has no address in virtual_ipaddress`)]; // prettier-ignore
  // A block inside the list is KA41.
  if (listed.some(({ block }) => block !== undefined)) return alias;
  return [...alias, ...listed.flatMap((entry) => {
    const message = entry.words.some(isOpen) ? undefined : entryFault(entry);
    if (message === undefined) return [];
    return [hit(file, entry, IS_SET.test(message) ? { message, isUnsure: true } : message)];
  })]; // prettier-ignore
}

function entryFault({ words: [first = '', ...rest] }: PlacedNode): string | undefined {
  const [address = '', prefix] = first.split('/');
  const family = familyOf(address);
  // TY01 tells of digits and dots that are no address.
  if (first.startsWith('include') || (/^[\d.]+$/.test(address) && family === 0)) return undefined;
  if (family === 0) return `\`${first}\` is no address; names, ports and commas have no place here`;
  if (prefix !== undefined && !(/^\d+$/.test(prefix) && Number(prefix) <= (family === 4 ? 32 : 128)))
    return `/${prefix} is no prefix length`;
  for (let index = 0; index < rest.length; index++) {
    const word = rest[index] ?? '';
    // No comment to Keepalived, but it sets the address all the same.
    if (word.startsWith('//')) return undefined;
    if (ALONE.test(word)) continue;
    if (familyOf(bare(word)) !== 0 && !word.startsWith('255.')) return `${word} needs a line of its own`;
    if (!WITH_VALUE.test(word)) return `\`${word}\` behind ${first} is passed over`;
    const value = rest[++index];
    if (value === undefined) return `${word} has no value`;
    if (word === 'label' && value.length > LONGEST_NAME) return `the label has more than ${LONGEST_NAME} characters`;
    if (word === 'dev' && value.includes(':')) return `${value} is a label, no interface`;
  }
  return undefined;
}

function peerFaults({ file, node, name }: VrrpInstance): readonly Hit[] {
  const peers = entries(node, 'unicast_peer');
  const source = setting(node, 'unicast_src_ip');
  const floating = new Set(entries(node, 'virtual_ipaddress').map(({ words }) => bare(words[0] ?? '')));
  const own = source?.words[1] ?? '';
  if (source !== undefined && !isOpen(own) && floating.has(own) && setting(node, 'priority')?.words[1] !== '255')
    return [hit(file, source, `${own} is the floating address, which a backup does not have`)];
  if (source !== undefined && setting(node, 'unicast_peer') === undefined && isWhole(file))
    return [hit(file, source, { message: `${name} has unicast_src_ip and no unicast_peer: at best it falls back to multicast`, isUnsure: true })]; // prettier-ignore
  if (peers.some(({ block }) => block !== undefined)) return [];
  return peers.filter(({ words }) => !words.some(isOpen)).flatMap((peer) => {
    const [first = '', second = ''] = peer.words;
    if (floating.has(first)) return [hit(file, peer, `${first} is the floating address, not that of a host`)];
    if (familyOf(second) !== 0) return [hit(file, peer, `${second} needs a line of its own`)];
    const fine = familyOf(bare(first)) !== 0 || /^[\d.]+$|^include/.test(first);
    return fine ? [] : [hit(file, peer, `\`${first}\` is no address`)];
  }); // prettier-ignore
}

/** The file of one host was copied to the other as it was. */
function copiedAddresses([first, ...others]: readonly VrrpInstance[]): readonly Hit[] {
  if (first === undefined || !isWhole(first.file)) return [];
  return others.filter(({ file }) => file !== first.file && file.host !== first.file.host).flatMap(({ file, node }) => {
    const source = setting(node, 'unicast_src_ip');
    const own = source?.words[1] ?? '';
    if (source !== undefined && familyOf(own) !== 0 && own === setting(first.node, 'unicast_src_ip')?.words[1])
      return [hit(file, source, `${own} is also unicast_src_ip in ${first.file.path}`)];
    const [mine = [], theirs = []] = [node, first.node].map((each) => entries(each, 'unicast_peer'));
    const peer = mine.length === 1 && theirs.length === 1 && others.length === 1 ? mine[0] : undefined;
    const address = peer?.words[0] ?? '';
    return peer !== undefined && familyOf(address) !== 0 && address === theirs[0]?.words[0] ? [hit(file, peer, `${address} is also the only peer in ${first.file.path}`)] : [];
  }); // prettier-ignore
}

function losesArguments({ node: { words }, within }: Statement): boolean {
  const [key = '', command = '', next] = words;
  if (next === undefined || command.startsWith("'") || command.startsWith('$')) return false;
  if (key === 'script' || key === 'misc_path') return within === 'vrrp_script' || within === 'MISC_CHECK';
  return (
    words.length > 4 || (ARGUMENT.test(next) && next !== 'backup') || (next === 'backup' && key === 'notify_backup')
  );
}
