// KA: command lines of checks and notify scripts that defeat the failover, and addresses or names that cannot be meant.
// Manual: keepalived.conf(5)
import type { PlacedNode } from '../../../formats/keepalived-conf-read.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { checks, scriptFile } from '../../views/check-scripts.ts';
import type { Check } from '../../views/check-scripts.ts';
import { isOpen, isWhole, statements } from '../../views/vrrp-statements.ts';
import { bare, blocksOf, entries, globalDefs, numberOf, setting, vrrpInstances } from '../../views/vrrp.ts';
import type { VrrpInstance } from '../../views/vrrp.ts';

const MANUAL = 'keepalived.conf(5)';
const ISSUES = 'https://github.com/acassen/keepalived/issues';
const TRIED = 'tried with Keepalived 2.3';
const NOTIFY = ['notify', 'notify_master', 'notify_backup', 'notify_fault', 'notify_stop'];
const STOPS = /\bsystemctl stop ([\w-]+)|\bservice ([\w-]+) stop|\/init\.d\/([\w-]+) stop|\/stop[_-]([a-z]+)\.sh|\/([a-z]+)[_-]stop\.sh/; // prettier-ignore
const OF_ROOT = /^(?:\/\S*\/)?(?:systemctl (?:re)?(?:start|stop|load)|service \S+ (?:re)?(?:start|stop|load))/;
const LONGEST_NAME = 15;
const SLOW_ADVERT = 10;

const rules: readonly Rule[] = [
  {
    id: 'KA71', letter: 'H', effect: 'outage', source: `${ISSUES}/731 and /2485`,
    title: 'The backup stops the service that its check looks for',
    explanation: 'The check then fails on the backup for good. It stays in FAULT, or at its low priority, and never takes the address.',
    remediation: 'Let the service run on all hosts (`net.ipv4.ip_nonlocal_bind = 1`), and remove the notify scripts that start and stop it.',
    evaluate: (estate) => vrrpInstances(estate, 'notify_backup', 'notify_fault', 'notify').flatMap((instance) => stoppedService(estate, instance)),
  },
  {
    id: 'KA72', letter: 'H', effect: 'outage', source: 'killall as another user: "Operation not permitted"; keepalived.conf(5): script_user, timeout',
    title: 'A check that cannot succeed, or harms what it checks',
    explanation: 'Every host counts as broken: the address is on none, or does not follow the proxy.',
    remediation: 'Write `/usr/bin/pgrep -x haproxy`, which needs no rights, or `ping -c 1 -W 1 ADDRESS`.',
    evaluate: (estate) => checks(estate).flatMap((check) => {
      const message = commandFault(check);
      return message === undefined ? [] : [hit(check.file, check.at, message)];
    }),
  },
  {
    id: 'KA73', letter: 'H', effect: 'errors', source: `${MANUAL}: notify, script_user; core/notify.c; ${TRIED}`, versions: 'Keepalived >= 2',
    title: 'A notify command that does not run as it is written',
    explanation: 'The address moves, and what should happen with it does not.',
    remediation: 'Put all commands into one script with `#!/bin/sh`, name it by its whole path, and write `root` behind it if it needs to be.',
    evaluate: (estate) => estate.of('keepalived').flatMap((file) => ['vrrp_instance', 'vrrp_sync_group'].flatMap((kind) => blocksOf(file, kind)).flatMap((block) => notifyFaults(file, block))),
  },
  {
    id: 'KA74', letter: 'H', effect: 'outage', source: `${MANUAL}: virtual_ipaddress; \`keepalived -t\` 2.3 takes them all`,
    title: 'A floating address that no host can have',
    explanation: 'Keepalived sets it without a word. Clients do not reach it, or the host loses its routes to others.',
    remediation: 'Write one free address of the network, with the prefix length of that network or /32.',
    evaluate: (estate) => vrrpInstances(estate).flatMap(({ file, node }) => entries(node, 'virtual_ipaddress').flatMap((entry) => {
      const message = unfitAddress(entry.words[0] ?? '');
      return message === undefined ? [] : [hit(file, entry, `${entry.words[0] ?? ''} ${message}`)];
    })),
  },
  {
    id: 'KA75', letter: 'H', effect: 'errors', source: `${MANUAL}: static_ipaddress, virtual_ipaddress`,
    title: 'One address has two owners in a file',
    explanation: 'It stays on a host that is backup, or one instance takes it away from the other: it is on two hosts, or on none.',
    remediation: 'Name each floating address in one vrrp_instance, and not in static_ipaddress.',
    evaluate: (estate) => estate.of('keepalived').filter(isWhole).flatMap(twoOwners),
  },
  {
    id: 'KA80', letter: 'M', effect: 'errors', source: `keepalived vrrp.c: "Authentication specified but no password given"; ${TRIED}`,
    title: 'Half of an authentication block',
    explanation: 'This host then sends adverts without a password. One that has both lines drops them, and both take the address.',
    remediation: 'Write `auth_type PASS` and `auth_pass` alike on all hosts, or no such block on any.',
    evaluate: (estate) => statements(estate, 'authentication').filter(({ file }) => isWhole(file)).flatMap(({ file, node }) => {
      const lacking = ['auth_type', 'auth_pass'].filter((key) => setting(node, key) === undefined);
      return lacking.length === 1 ? [hit(file, node, `${lacking[0] ?? ''} is missing`)] : [];
    }),
  },
  {
    id: 'KA81', letter: 'H', effect: 'outage', source: `${MANUAL}: interface, unicast_src_ip, vrrp_mcast_group4; ${TRIED}`,
    title: 'Adverts cannot be sent from where the file says',
    explanation: 'Keepalived does not start the instance, or the hosts do not hear each other and each takes the address.',
    remediation: 'Write one interface as `ip -br link` names it, without `@` and what follows, and the address that the host has there.',
    evaluate: (estate) => statements(estate, 'interface', 'unicast_src_ip', 'mcast_src_ip', 'vrrp_mcast_group4').filter(({ within, node }) => within !== 'top' && !node.words.some(isOpen)).flatMap(({ file, node }) => {
      const message = sourceFault(node.words);
      return message === undefined ? [] : [hit(file, node, message)];
    }),
  },
  {
    id: 'KA82', letter: 'M', effect: 'slow', source: `${MANUAL}: advert_int, down_timer_adverts`,
    title: 'Adverts are far apart',
    explanation: 'A backup waits for three of them before it takes the address of a dead host.',
    remediation: 'Write `advert_int 1` on all hosts. While the hosts differ, each takes the address: stop Keepalived on the backups first.',
    evaluate: (estate) => vrrpInstances(estate, 'advert_int').flatMap(({ file, node }) => {
      const seconds = numberOf(node, 'advert_int', 1);
      return seconds < SLOW_ADVERT || seconds > 255 ? [] : [hit(file, setting(node, 'advert_int') ?? node, `a failover takes more than ${seconds * 3} s`)];
    }),
  },
]; // prettier-ignore

export default rules;

function checksByName(estate: Estate): ReadonlyMap<string, readonly Check[]> {
  return grouped(checks(estate), ({ file, block }) => `${file.path}\0${block.words[1] ?? ''}`);
}

function stoppedService(estate: Estate, { file, node }: VrrpInstance): readonly Hit[] {
  return ['notify_backup', 'notify_fault', 'notify'].flatMap((key) => setting(node, key) ?? []).flatMap((at) => {
    const command = at.words[1] ?? '';
    const script = scriptFile(estate, file, command)?.found;
    const service = script === undefined ? stoppedIn({ text: command }) : script.view(stoppedIn);
    if (service === undefined || service === 'keepalived') return [];
    const tracked = entries(node, 'track_script').flatMap(({ words }) => estate.view(checksByName).get(`${file.path}\0${words[0] ?? ''}`)?.[0] ?? []);
    // A script of one's own may ask only on the master.
    const asked = tracked.some((check) => check.command.split(/[ .]/).slice(1).includes(service));
    return asked ? [hit(file, at, `it stops ${service}, which the check needs running`)] : [];
  }).slice(0, 1); // prettier-ignore
}

function commandFault({ file, block, command }: Check): string | undefined {
  const [path = '', ...rest] = command.split(' ');
  const program = path.slice(path.lastIndexOf('/') + 1);
  if (program === 'ping') return rest.some((word) => /^-\w*[cw]/.test(word)) ? undefined : 'ping without -c never ends';
  if (program === 'systemctl' && /^(?:restart|stop|is-enabled)$/.test(rest[0] ?? '')) return `\`systemctl ${rest[0] ?? ''}\` does not ask whether it runs: \`is-active\` does`; // prettier-ignore
  if (program !== 'killall' && program !== 'pkill') return undefined;
  if (rest.length === 1) return `without -0 ${program} ends ${rest[0] ?? ''}`;
  const user = (setting(block, 'user') ?? setting(globalDefs(file), 'script_user'))?.words[1] ?? 'root';
  return /^(?:nobody|keepalived(?:_script)?)$/.test(user) && rest[0] === '-0' ? `${user} may not signal the processes of other users` : undefined; // prettier-ignore
}

function notifyFaults(file: AuditFile<'keepalived'>, block: PlacedNode): readonly Hit[] {
  const lines = (block.block ?? []).filter(({ words }) => NOTIFY.includes(words[0] ?? ''));
  const byKey = grouped(lines, ({ keyword }) => keyword);
  return lines.flatMap((line) => {
    const [key = '', command = '', own] = line.words;
    const user = own ?? setting(globalDefs(file), 'script_user')?.words[1] ?? 'root';
    if (isWhole(file) && byKey.get(key)?.[0] !== line) return [hit(file, line, `only the first ${key} counts`)]; // prettier-ignore
    if (command.startsWith('./')) return [hit(file, line, `${command} is not looked for beside this file`)];
    if (/^[^'"]*\s(?:&&|\||>>?)\s|^[^'"]*;\s/.test(command) && !/\.(?:sh|py)\b[^&|;]*$/.test(command)) return [hit(file, line, 'no shell reads this line')]; // prettier-ignore
    return OF_ROOT.test(command) && user !== 'root' && !isOpen(user) ? [hit(file, line, `it runs as ${user}, who may not control services`)] : []; // prettier-ignore
  });
}

function unfitAddress(text: string): string | undefined {
  const { 1: address, 2: length = '32' } = /^(\d{1,3}(?:\.\d{1,3}){3})(?:\/(\d\d?))?$/.exec(text) ?? [];
  if (address === undefined || Number(length) > 32) return undefined;
  if (/^(?:127|22[4-9]|23\d)\./.test(address)) return 'is an address of loopback or multicast';
  if (Number(length) < 8) return 'claims most addresses of the Internet for this link';
  const size = 2 ** (32 - Number(length));
  if (size <= 2) return undefined;
  const place = address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0) % size;
  if (place !== 0 && place !== size - 1) return undefined;
  return place === 0 ? 'is the address of the network' : 'is the address for broadcasts';
}

function twoOwners(file: AuditFile<'keepalived'>): readonly Hit[] {
  const instances = blocksOf(file, 'vrrp_instance');
  // Names that stand twice are the files of two hosts in one paste, and KA57.
  const names = new Set(instances.map((node) => node.words[1]));
  const ids = new Set(instances.map((node) => setting(node, 'virtual_router_id')?.words[1]));
  if (Math.min(names.size, ids.size) < instances.length) return [];
  const all = [...blocksOf(file, 'static_ipaddress').flatMap((node) => (node.block ?? []).map((entry) => ({ node, entry }))), ...instances.flatMap((node) => entries(node, 'virtual_ipaddress').map((entry) => ({ node, entry })))]; // prettier-ignore
  return [...grouped(all, ({ entry }) => bare(entry.words[0] ?? ''))].flatMap(([address, [first, ...others]]) =>
    others.filter(({ node }) => node !== first?.node && /^\d[\d.]+$/.test(address)).map(({ entry }) => hit(file, entry, `${address} is also in ${first?.node.words.join(' ') ?? ''}`))); // prettier-ignore
}

function sourceFault([key = '', value = '']: readonly string[]): string | undefined {
  if (key === 'vrrp_mcast_group4') return /^(?!22[4-9]\.|23\d\.)\d+\./.test(value) ? `${value} is no multicast address` : undefined; // prettier-ignore
  if (key !== 'interface') return value.startsWith('127.') ? `${value} reaches no other host` : undefined;
  if (value === 'lo') return 'lo reaches no other host';
  if (/^\d+\.\d+\.\d+\.\d+/.test(value)) return `${value} is an address, no interface`;
  return /^[a-z][\w.-]*[,@]/.test(value) || (/^[a-z][a-z\d.-]*\d$/.test(value) && value.length > LONGEST_NAME) ? `no interface can be called ${value}` : undefined; // prettier-ignore
}

function stoppedIn({ text }: Pick<AuditFile, 'text'>): string | undefined {
  return STOPS.exec(text.replaceAll(/^[ \t]*#.*$/gm, ''))
    ?.slice(1)
    .find((name) => name !== undefined);
}
