// KA: what Keepalived takes as it is written, and what then depends on things outside of its file: the rights of a
// script, the real servers, the switch. Manual: keepalived.conf(5)
import type { PlacedNode } from '../../../formats/keepalived-conf-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { showsInstance } from '../../balancer-fragments.ts';
import type { Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { familyOf, isOpen, statements } from '../../views/vrrp-statements.ts';
import type { Statement } from '../../views/vrrp-statements.ts';
import { blocksOf, commandOf, entries, globalDefs, numberOf, placeOf, priorityOf, setting } from '../../views/vrrp.ts';

const MANUAL = 'keepalived.conf(5)';
const BY_UDP: Readonly<Record<string, string>> = { 53: 'DNS', 69: 'TFTP', 123: 'NTP', 161: 'SNMP', 514: 'syslog', 1812: 'RADIUS', 1813: 'RADIUS' }; // prettier-ignore
const HIGHEST = 254;

type Fault = readonly [PlacedNode, string];

const rules: readonly Rule[] = [
  {
    id: 'KA84', letter: 'L', effect: 'errors', source: `${MANUAL}: user, script_user; lib/notify.c: setgroups`,
    title: 'A script has fewer rights than its user has in a shell',
    explanation: 'Keepalived runs it with one group only: supplementary groups are cleared. It has no login environment, and SELinux confines it. So it can pass by hand and fail here.',
    remediation: 'Name the user and the group that it needs in the vrrp_script: `user USER GROUP`. Write whole paths; with SELinux put it into /usr/libexec/keepalived.',
    evaluate: (estate) => judged(estate, 'vrrp_script', (statement) => {
      const { file, node } = statement;
      const [user, group] = accountOf(statement);
      // A script that is shown alone is what somebody asks about.
      const asked = user === undefined ? blocksOf(file, 'vrrp_instance').length === 0 : !/^(?:root|keepalived_script|nobody)$/.test(user);
      return asked && group === undefined && /^\/(?!(?:usr\/)?s?bin\/)/.test(commandOf(node)) ? [placeOf(statement, 'script'), 'it runs without supplementary groups'] : undefined;
    }),
  },
  {
    id: 'KA85', letter: 'H', effect: 'outage', source: `${MANUAL}: user, script_user; lib/notify.c: setgroups`,
    title: 'A check needs rights that its user does not have',
    explanation: 'Keepalived gives a script one group and no terminal. The command is refused, and a sound host counts as broken.',
    remediation: 'Write `user root` in the vrrp_script, or the group that may do it: `user NAME docker`. That group is as good as root.',
    evaluate: (estate) => judged(estate, 'vrrp_script', (statement) => {
      const [user = 'root', group] = accountOf(statement);
      const program = /^(?:\S*\/)?(docker|ipvsadm|iptables|systemctl (?:re)?start)\s/.exec(commandOf(statement.node))?.[1];
      return user === 'root' || program === undefined || group === 'docker' ? undefined : [placeOf(statement, 'script'), `${user} may not use ${program}`];
    }),
  },
  {
    id: 'KA86', letter: 'M', effect: 'outage', source: 'each command was tried in Debian 13',
    title: 'The status of a check does not say what it seems to',
    explanation: 'Keepalived looks at the exit status only. The address stays on a broken service, or no host takes it.',
    remediation: 'Write `curl -fsS -m 1 -o /dev/null URL`, `pgrep -x NAME`, or `/usr/bin/bash -c \'</dev/tcp/127.0.0.1/PORT\'` (/bin/bash only on a host without /usr/bin/bash).',
    evaluate: (estate) => judged(estate, 'vrrp_script', (statement) => {
      const message = statusFault(commandOf(statement.node));
      return message === undefined ? undefined : [placeOf(statement, 'script'), message];
    }),
  },
  {
    id: 'KA87', letter: 'L', effect: 'errors', source: `${MANUAL}: lvs_method`,
    title: 'Direct routing needs the virtual address on each real server',
    explanation: 'With DR and TUN packets arrive with the virtual address as their target. A real server that lacks it drops them, while its check passes; one that answers ARP for it takes all clients.',
    remediation: 'On each real server first set `net.ipv4.conf.all.arp_ignore = 1` and `arp_announce = 2`. Then `ip address add VIP/32 dev lo` (TUN: on tunl0, with rp_filter 0), and let the service listen on that address. Test from a third host.',
    evaluate: (estate) => [...statements(estate, 'lb_kind', 'lvs_method')].filter(({ node }) => /^(?:DR|TUN)$/.test(node.words[1] ?? '')).slice(0, 1).map(({ file, node }) => hit(file, node, `${node.words[1] ?? ''} does not change the target address`)),
  },
  {
    id: 'KA88', letter: 'M', effect: 'errors', source: `${MANUAL}: protocol, real_server; check_data.c`,
    title: 'A virtual server that does not carry what clients send',
    explanation: 'The checks pass and `ipvsadm -Ln` looks right, and clients get no answer.',
    remediation: 'Write one virtual_server for each protocol (`protocol UDP`), and real servers with addresses that the network has.',
    evaluate: (estate) => {
      const byUdp = new Set(statements(estate, 'virtual_server').filter(({ node }) => protocolOf(node) === 'UDP').map(({ node }) => node.words[2]));
      return judged(estate, 'virtual_server', ({ node }) => {
        const port = node.words[2] ?? '';
        if (node.words[1] !== 'fwmark' && BY_UDP[port] !== undefined && protocolOf(node) === 'TCP' && !byUdp.has(port)) return [placeOf({ node }, 'protocol'), `${BY_UDP[port]} is mostly UDP, and only TCP is balanced`];
        const local = node.block?.find(({ words }) => words[0] === 'real_server' && words[1]?.startsWith('127.') === true && words[2] !== port);
        return local === undefined || port === '' ? undefined : [local, 'packets from other hosts are not delivered to a loopback address'];
      });
    },
  },
  {
    id: 'KA89', letter: 'L', effect: 'errors', source: `${MANUAL}: digest, connect_port`,
    title: 'A check of a real server may judge by the wrong thing',
    explanation: 'A digest fits one exact page: a date in it, or a new release, takes the server out. A TCP_CHECK of another port says nothing of the one that clients use.',
    remediation: 'Write `status_code 200` in place of digest, and leave connect_port out.',
    evaluate: (estate) => [
      ...statements(estate, 'digest').slice(0, 1).map(({ file, node }) => hit(file, node, 'the page must stay the same, byte for byte')),
      ...judged(estate, 'real_server', ({ node }) => {
        const port = setting(setting(node, 'TCP_CHECK'), 'connect_port');
        const own = node.words[2] ?? '0';
        return port === undefined || own === '0' || BY_UDP[own] !== undefined || port.words[1] === own ? undefined : [port, `it asks port ${port.words[1] ?? ''}, and clients use ${own}`];
      }),
    ],
  },
  {
    id: 'KA90', letter: 'H', effect: 'outage', source: `${MANUAL}: track_script, track_interface, track_process`,
    title: 'Several names in one line of a list',
    explanation: 'Keepalived takes the first word for the name and the next for an option of it: the others are not tracked.',
    remediation: 'Write one name a line, without commas.',
    evaluate: (estate) => ['track_script', 'track_interface', 'track_process'].flatMap((keyword) => judged(estate, keyword, ({ node }) => {
      const entry = node.block?.find(({ words: [, second] }) => second !== undefined && /^(?!weight$|(?:no)?reverse$)[a-z][\w.-]*$/i.test(second));
      return entry === undefined ? undefined : [entry, `${entry.words[1] ?? ''} is not tracked`];
    })),
  },
  {
    id: 'KA91', letter: 'L', effect: 'errors', source: `${MANUAL}: notify_backup, notify_fault, notify_stop`,
    title: 'What the master has started is not undone in every case',
    explanation: 'notify_backup is not called when a check or the link fails (FAULT), nor when Keepalived stops: what notify_master has started then runs on two hosts.',
    remediation: 'Name the same script behind notify_fault and notify_stop.',
    evaluate: (estate) => ['vrrp_instance', 'vrrp_sync_group'].flatMap((keyword) => judged(estate, keyword, ({ node }) => {
      const backup = setting(node, 'notify_backup');
      const halved = setting(node, 'notify_master') !== undefined && ['notify_fault', 'notify'].every((key) => setting(node, key) === undefined);
      return backup !== undefined && halved ? [backup, 'there is no notify_fault'] : undefined;
    })),
  },
  {
    id: 'KA92', letter: 'H', effect: 'outage', source: `${MANUAL}: weight; vrrp_track.c: vrrp_set_effective_priority`,
    title: 'Priority and weights add up to more than 254',
    explanation: 'The sum is cut off there. Hosts that should differ are equal, and the one with the higher address wins, or a failed check changes nothing.',
    remediation: 'Write lower priorities, such as 100 and 90, or a negative weight.',
    evaluate: (estate) => judged(estate, 'vrrp_instance', ({ file, node }) => {
      const priority = priorityOf(node);
      const added = entries(node, 'track_script').reduce((sum, { words }) => sum + Math.max(0, words[1] === 'weight' ? Number(words[2]) : (file.view(weights).get(words[0]) ?? 0)), 0);
      return priority <= HIGHEST && priority + added > HIGHEST ? [placeOf({ node }, 'priority'), `${priority} and ${added} make ${HIGHEST}`] : undefined;
    }),
  },
  {
    id: 'KA93', letter: 'L', effect: 'outage', source: `${MANUAL}: use_vmac, dont_track_primary, smtp_alert, auth_type`,
    title: 'A setting that needs something of its surroundings',
    explanation: 'Keepalived takes it without a word, and the address is not reached, or nobody is told.',
    remediation: 'Remove the line unless what it needs is given.',
    evaluate: (estate) => [
      ...judged(estate, 'use_vmac', ({ node }) => [node, 'hypervisors and clouds drop frames from a second MAC address unless it is allowed']),
      ...judged(estate, 'dont_track_primary', ({ node }) => [node, 'the host keeps the address when the link of this interface is down']),
      ...judged(estate, 'smtp_alert', ({ file, node }) => (globalDefs(file) !== undefined && setting(globalDefs(file), 'smtp_server') === undefined ? [node, 'global_defs has no smtp_server: no mail is sent'] : undefined)),
      ...judged(estate, 'auth_type', ({ node }) => (node.words[1] === 'AH' ? [node, 'with AH adverts are IP protocol 51: a firewall rule for VRRP does not let them in'] : undefined)),
    ],
  },
  {
    id: 'KA94', letter: 'M', effect: 'outage', source: `${MANUAL}: virtual_ipaddress, interface`,
    title: 'VRRP on the loopback interface',
    explanation: 'No other host hears adverts there. Newer releases refuse the interface; with older ones every host is master.',
    remediation: 'Write the interface that leads to the other hosts, as `ip -br address` names it.',
    evaluate: (estate) => judged(estate, 'vrrp_instance', ({ node }) => {
      const own = setting(node, 'interface');
      return own?.words[1] === 'lo' ? [own, 'adverts on lo do not leave this host'] : undefined;
    }),
  },
  {
    id: 'KA95', letter: 'H', effect: 'outage', source: `${MANUAL}: vrrp_instance`,
    title: 'Lines of an instance, shown alone, that Keepalived does not take as they are meant',
    explanation: 'Keepalived says so in its log only: the address is on no host, on two, or moves back when it should stay.',
    remediation: 'Write `state BACKUP` with nopreempt, an id up to 255, addresses as `10.0.0.100/24 dev eth0`, and only the other hosts in unicast_peer.',
    evaluate: (estate) => statements(estate, 'vrrp_instance').filter(({ node }) => !showsInstance(node)).flatMap(({ file, node }) => partFaults(node).map(([place, message]) => hit(file, place, message))),
  },
  {
    id: 'KA96', letter: 'L', effect: 'outage', source: `${MANUAL}: unicast_peer, notify_master`,
    title: 'In a cloud the network must be told of the floating address',
    explanation: 'Keepalived sets the address and announces it by ARP. Clouds and hosters ignore that: the host has the address, and nobody reaches it.',
    remediation: 'OpenStack: `openstack port set --allowed-address ip-address=VIP PORT` for each host. Elsewhere let notify_master move it by the API of the provider.',
    // Of a file that somebody shows: unicast is mostly chosen because the network is virtual.
    evaluate: (estate) => judged(estate, 'vrrp_instance', ({ file, node }) => {
      const [address] = entries(node, 'virtual_ipaddress');
      const told = ['notify_master', 'notify'].some((key) => setting(node, key) !== undefined);
      return address === undefined || told || file.name.includes('etc/') || setting(node, 'unicast_peer') === undefined ? undefined : [address, 'nothing here tells a provider where it is'];
    }).slice(0, 1),
  },
  {
    id: 'KA97', letter: 'H', effect: 'outage', source: `${MANUAL}: notify_master, notify_backup, notify_fault`,
    title: 'A notify command restarts Keepalived or the network',
    explanation: 'That takes the address away and begins a new election, which calls the command again.',
    remediation: 'Remove it: Keepalived leaves FAULT by itself, and sets its addresses without a restart of the network.',
    evaluate: (estate) => ['notify', 'notify_master', 'notify_backup', 'notify_fault'].flatMap((keyword) => judged(estate, keyword, ({ node }) =>
      /restart (?:keepalived|network(?:ing)?)(?![\w-])|(?:keepalived|network(?:ing)?) restart|netplan apply/.test(node.words.join(' ')) ? [node, `${keyword} undoes the state that it is called for`] : undefined)),
  },
  {
    id: 'KA98', letter: 'H', effect: 'errors', source: `${MANUAL}: real_server, connect_ip`,
    title: 'A real server, or its check, has the address of something else',
    explanation: 'Connections stay on the director, or a dead server keeps its share because another one answers for it.',
    remediation: 'Write the fixed address of each server behind real_server, and leave connect_ip out.',
    evaluate: (estate) => statements(estate, 'virtual_server').flatMap(({ file, node }) => {
      const servers = (node.block ?? []).filter(({ words }) => words[0] === 'real_server' && familyOf(words[1] ?? '') !== 0);
      const addresses = new Set(servers.map(({ words }) => words[1]));
      return servers.flatMap((server) => {
        if (server.words[1] === node.words[1] && server.words[2] === node.words[2]) return [hit(file, server, 'it is the virtual server itself')];
        const asked = (server.block ?? []).flatMap((check) => setting(check, 'connect_ip') ?? []).find(({ words }) => words[1] !== server.words[1] && addresses.has(words[1]));
        return asked === undefined ? [] : [hit(file, asked, `${server.words[1] ?? ''} is judged by ${asked.words[1] ?? ''}`)];
      });
    }),
  },
  {
    id: 'KA99', letter: 'L', effect: 'errors', source: `${MANUAL}: ops, sh-fallback, lvs_timeouts, delay_loop`,
    title: 'A default of IPVS that may not be meant',
    explanation: 'Clients stay on one server or on a dead one, or their idle connections break.',
    remediation: 'Write what is named.',
    evaluate: (estate) => judged(estate, 'virtual_server', (statement) => {
      const message = defaultFault(statement);
      return message === undefined ? undefined : [statement.node, message];
    }),
  },
]; // prettier-ignore

export default rules;

function judged(estate: Estate, keyword: string, judge: (statement: Statement) => Fault | undefined): readonly Hit[] {
  return flatMapped(statements(estate, keyword), (statement) => {
    const fault = judge(statement);
    return fault === undefined ? [] : [hit(statement.file, fault[0], fault[1])];
  });
}

/** User and group, as far as they are written. */
function accountOf({ file, node }: Statement): readonly string[] {
  return (setting(node, 'user') ?? setting(globalDefs(file), 'script_user'))?.words.slice(1) ?? [];
}

function statusFault(command: string): string | undefined {
  if (/^(?:\S*\/)?curl\s[^|]*$/.test(command) && !/\s(?:-[a-zA-Z]*f[a-zA-Z]*|--fail\S*)(?:\s|$)|telnet:/.test(command)) return 'without `-f` curl succeeds also with 404, 500 and 503'; // prettier-ignore
  if (/^(?:\S*\/)?sh -c .*\/dev\/tcp\//.test(command)) return 'only bash has /dev/tcp; sh may be dash';
  return /sh -c .*pgrep -f \w.*[;|&>]/.test(command) ? '`pgrep -f` finds the shell of this very line' : undefined;
}

function protocolOf(node: PlacedNode): string | undefined {
  return setting(node, 'protocol')?.words[1]?.toUpperCase();
}

function weights(file: Statement['file']): ReadonlyMap<string | undefined, number> {
  return new Map(blocksOf(file, 'vrrp_script').map((node) => [node.words[1], numberOf(node, 'weight', 0)]));
}

function partFaults(node: PlacedNode): readonly Fault[] {
  const all = (nodes: readonly (PlacedNode | undefined)[], message: string): readonly Fault[] => nodes.flatMap((each) => (each === undefined ? [] : [[each, message] as const])); // prettier-ignore
  const own = setting(node, 'unicast_src_ip')?.words[1];
  return [
    ...all(setting(node, 'state')?.words[1] === 'MASTER' ? [setting(node, 'nopreempt'), setting(node, 'preempt_delay')] : [], 'it has no effect with state MASTER'),
    ...all(['virtual_router_id', 'priority'].filter((key) => numberOf(node, key, 1) > HIGHEST + 1).map((key) => setting(node, key)), 'it may be 255 at most'),
    ...all(entries(node, 'virtual_ipaddress').filter(({ words: [word = ''] }) => !isOpen(word) && familyOf(word.replace(/\/\d{1,3}$/, '')) === 0), 'this is no address with a prefix length'),
    ...all(entries(node, 'unicast_peer').filter(({ words }) => words[0] === own && !isOpen(own ?? '')), 'this host is its own peer'),
  ]; // prettier-ignore
}

function defaultFault({ file, node }: Statement): string | undefined {
  const has = (key: string): boolean => setting(node, key) !== undefined;
  const scheduler = (setting(node, 'lb_algo') ?? setting(node, 'lvs_sched'))?.words[1] ?? '';
  const server = setting(node, 'real_server');
  if (server === undefined || (node.words[1] ?? '') === '') return undefined;
  if (protocolOf(node) === 'UDP' && !has('ops') && /^w?rr$/.test(scheduler) && /^(?:514|8125)$/.test(node.words[2] ?? '')) return 'without `ops` all packets of one sender go to one server'; // prettier-ignore
  if (/^[sm]h$/.test(scheduler) && !has(`${scheduler}-fallback`) && [node, server].some((each) => setting(each, 'inhibit_on_failure') !== undefined)) return `without \`${scheduler}-fallback\` the clients of a dead server go to no other`; // prettier-ignore
  if (/^(?:3306|5432|5672)$/.test(node.words[2] ?? '') && setting(globalDefs(file), 'lvs_timeouts') === undefined) return 'idle connections are forgotten: `lvs_timeouts tcp SECONDS` in global_defs says when'; // prettier-ignore
  return file.view(setsInterval) ? undefined : 'without `delay_loop` real servers are checked once a minute'; // prettier-ignore
}

function setsInterval({ text }: Statement['file']): boolean {
  return text.includes('delay_loop');
}
