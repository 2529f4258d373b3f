// PE: networks, rings and votes of Corosync that do not fit each other, most of them in files for Corosync 1 and 2.
// Manuals: corosync.conf(5), votequorum(5), corosync-qdevice(8)
import { optionIn, sectionsAt } from '../../../formats/corosync-conf-read.ts';
import type { Option } from '../../../formats/document.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { clusterFiles } from '../../views/cluster-files.ts';

type CorosyncFile = AuditFile<'corosync'>;
const IPV4 = /^\d+(?:\.\d+){3}$/;
const TOGETHER = 'Restart Corosync on all members together, in maintenance-mode.';
const SHORTEST_TOKEN = 1000;

const rules: readonly Rule[] = [
  {
    id: 'PE10', letter: 'H', effect: 'outage', source: 'corosync.conf(5): bindnetaddr, ringX_addr',
    title: 'Corosync is bound to an address at which no other host reaches it',
    explanation: 'The address is that of the sample file, or of another network than the members have. Each node sees only itself.',
    remediation: `Write the network of the members into bindnetaddr, such as 192.0.2.0, or list them in a nodelist with their real addresses. ${TOGETHER}`,
    evaluate: (estate) => each(estate, (file) => {
      const members = [...all(file, 'nodelist.node', 'ring0_addr'), ...all(file, 'totem.interface.member', 'memberaddr')];
      const [bound] = all(file, 'totem.interface', 'bindnetaddr');
      // PC54 tells of loopback among several members.
      const isAlone = members.length < 2 && Number(all(file, 'quorum', 'expected_votes')[0]?.value ?? 1) <= 1;
      const place = members[0] ?? bound;
      if (place?.value.startsWith('127.') === true) return isAlone ? [hit(file, place, `${place.key} is ${place.value}: right for a cluster of one host only`)] : [];
      if (bound === undefined || !IPV4.test(bound.value) || bound.value.startsWith('127.')) return [];
      if (/^0\.0\.0\.0$|^255\.|^2(?:2[4-9]|3\d)\./.test(bound.value)) return [hit(file, bound, `${bound.value} is no address of a network`)];
      // Corosync 3 takes the address from its nodelist: a bindnetaddr that is left over does no harm.
      if (/^[ \t]*(?:transport:[ \t]*knet|linknumber:|link_mode:)/m.test(file.text)) return [];
      const isForeign = members.length > 0 && members.every(({ value }) => IPV4.test(value) && !mayHold(bound.value, value));
      return isForeign && all(file, 'totem.interface', 'bindnetaddr').length === 1 ? [hit(file, bound, `no member is in the network ${bound.value}`)] : [];
    }),
  },
  {
    id: 'PE11', letter: 'H', effect: 'outage', source: 'corosync.conf(5) of 1.4 and 2: ringnumber, rrp_mode, mcastport; exec/totemconfig.c',
    title: 'The rings of Corosync are not set up as two',
    explanation: 'Corosync refuses the file, or the second ring takes the place or the ports of the first.',
    remediation: `Number the rings 0 and 1, write \`rrp_mode: passive\`, and give each its own mcastaddr, or ports that are two apart. ${TOGETHER}`,
    evaluate: (estate) => each(estate, (file) => {
      const [first, second] = all(file, 'totem.interface', 'ringnumber');
      const [transport] = all(file, 'totem', 'transport');
      if (first === undefined || second === undefined || transport?.value === 'knet') return [];
      if (first.value === second.value) return [hit(file, second, `two interfaces have the ringnumber ${second.value}`)];
      const [mode] = all(file, 'totem', 'rrp_mode');
      const isOld = transport !== undefined || sectionsAt(file.document.nodes, 'nodelist').length === 0;
      if (mode?.value === 'none' || (mode === undefined && isOld && all(file, 'totem', 'version').length > 0)) return [hit(file, mode ?? second, 'two rings without an rrp_mode')];
      const [[one, other], [low, high]] = [all(file, 'totem.interface', 'mcastaddr'), all(file, 'totem.interface', 'mcastport')];
      const collide = one?.value === other?.value && Math.abs(Number(low?.value) - Number(high?.value)) < 2;
      return other !== undefined && collide && transport?.value !== 'udpu' ? [hit(file, other, 'both rings have one mcastaddr and port')] : [];
    }),
  },
  {
    id: 'PE12', letter: 'H', effect: 'outage', source: 'corosync.conf(5): transport, member, nodelist, mcastaddr',
    title: 'Unicast and multicast of Corosync are mixed up',
    explanation: 'With udpu Corosync speaks only to the members that are listed, itself among them. Without `transport: udpu` a list of `member` is not used, and mcastaddr must be a multicast address.',
    remediation: `Write \`transport: udpu\` into totem (Corosync 3: knet), and list every member (knet: in nodelist, with a nodeid). ${TOGETHER}`,
    evaluate: (estate) => each(estate, (file) => {
      const [transport] = all(file, 'totem', 'transport');
      const members = all(file, 'totem.interface.member', 'memberaddr');
      const hasList = sectionsAt(file.document.nodes, 'nodelist').length > 0;
      if (transport?.value === 'udpu') {
        // A text with other sections beside totem was not cut down to it.
        const isWhole = file.document.nodes.length > 2 && !file.text.includes('...');
        return !hasList && members.length === 0 && isWhole ? [hit(file, transport, 'udpu without a list of members')] : [];
      }
      if (transport === undefined && members[0] !== undefined && !hasList && all(file, 'totem', 'version').length > 0) return [hit(file, members[0], 'members are listed, and the transport is multicast')];
      return transport?.value === 'knet' ? [] : all(file, 'totem.interface', 'mcastaddr').filter(({ value }) => IPV4.test(value) && !/^2(?:2[4-9]|3\d)\./.test(value)).map((option) => hit(file, option, `${option.value} is no multicast address`));
    }),
  },
  {
    id: 'PE13', letter: 'H', effect: 'outage', source: 'Corosync votequorum.c: "nodelist or quorum.expected_votes must be configured"; votequorum(5): provider',
    title: 'Corosync cannot count votes',
    explanation: 'The provider is misspelt, or it is not told how many members there are. Corosync ends at its start.',
    remediation: 'Write `provider: corosync_votequorum`, and a nodelist with all members.',
    evaluate: (estate) => each(estate, (file) => all(file, 'quorum', 'provider').flatMap((provider) => {
      if (!/^(?:corosync_(?:votequorum|ykd)|quorum_cman)$/.test(provider.value)) return [hit(file, provider, `there is no provider ${provider.value}`)];
      return file.view(lacksCount) ? [hit(file, provider, 'neither a nodelist nor expected_votes')] : [];
    })),
  },
  {
    id: 'PE14', letter: 'L', effect: 'outage', source: 'votequorum(5): two_node, wait_for_all',
    title: 'One of two nodes does not start alone',
    explanation: 'two_node switches wait_for_all on: after both were down, the first has no quorum until it has seen the other. That is meant, and keeps an old copy from being used.',
    destructive: 'if the other side still runs, both write and corrupt the data',
    remediation: 'When the other node is surely off: `pcs quorum unblock`. To start alone without a person, add a quorum device.',
    evaluate: (estate) => each(estate, (file) => all(file, 'quorum', 'wait_for_all').some(({ value }) => value === '0') || sectionsAt(file.document.nodes, 'nodelist.node').length > 2 ? [] : all(file, 'quorum', 'two_node').filter(({ value }) => value === '1').map((option) => hit(file, option, 'two_node waits for both nodes at the start'))),
  },
  {
    id: 'PE15', letter: 'H', effect: 'outage', source: 'corosync-qdevice(8), votequorum(5): quorum_votes',
    title: 'One host holds the majority',
    explanation: 'It has half of the votes or more, or is a member and the arbiter too. When it fails, the rest has no quorum.',
    remediation: 'Give each member one vote, and run corosync-qnetd on a host outside of the cluster.',
    evaluate: (estate) => each(estate, (file) => {
      const count = sectionsAt(file.document.nodes, 'nodelist.node').length;
      const own = new Set(['ring0_addr', 'ring1_addr', 'name'].flatMap((key) => all(file, 'nodelist.node', key)).map(({ value }) => value));
      const [arbiter] = all(file, 'quorum.device.net', 'host');
      if (arbiter !== undefined) return own.has(arbiter.value) && !/x\.x|\*/i.test(arbiter.value) ? [hit(file, arbiter, `the arbiter ${arbiter.value} is a member`)] : [];
      const votes = all(file, 'nodelist.node', 'quorum_votes');
      const total = votes.reduce((sum, { value }) => sum + Number(value), count - votes.length);
      return count < 2 ? [] : votes.filter(({ value }) => Number(value) > 1 && Number(value) * 2 >= total).slice(0, 1).map((option) => hit(file, option, `${option.value} of ${total} votes`));
    }),
  },
  {
    id: 'PE16', letter: 'M', effect: 'errors', source: 'corosync.conf(5): token (milliseconds; 1000 by default, 3000 since 3.1)',
    title: 'The token of Corosync is shorter than a second',
    explanation: 'A short pause of a host or switch counts as a failure: members are fenced for nothing.',
    remediation: 'Write `token: 3000` on all members, for virtual machines 10000.',
    evaluate: (estate) => each(estate, (file) => all(file, 'totem', 'token').filter(({ value }) => (Number(value) >= 30 || file.view(memberCount) > 2) && Number(value) < SHORTEST_TOKEN).map((option) => hit(file, option, `token is ${option.value} ms`))),
  },
  {
    id: 'PE17', letter: 'H', effect: 'outage', source: 'pcs: common/reports/messages.py ("Unable to disable auto_tie_breaker, SBD fencing would have no effect"); votequorum(5): two_node',
    title: 'SBD without a disk on two nodes',
    explanation: 'The watchdog resets the side without quorum, and with two_node both sides keep it. Both go on, or SBD resets both.',
    remediation: 'Add a quorum device and remove two_node, or give SBD a shared disk.',
    evaluate: (estate) => {
      const isDiskless = estate.view(clusterFiles).some(({ document: { properties, resources } }) => properties.some(({ key, value }) => key.endsWith('-watchdog-timeout') && !/^0s?$/.test(value)) && !resources.some(({ agent }) => agent.startsWith('stonith:')));
      return isDiskless ? each(estate, (file) => all(file, 'quorum', 'two_node').filter(({ value }) => value === '1').map((option) => hit(file, option, 'two_node, and only the watchdog fences'))) : [];
    },
  },
]; // prettier-ignore

export default rules;

function each(estate: Estate, check: (file: CorosyncFile) => readonly Hit[]): readonly Hit[] {
  return estate.of('corosync').flatMap(check);
}

/** The option in each section of that path; people also quote `interface` without its totem, or bare lines. */
function all(file: CorosyncFile, path: string, key: string): readonly Option[] {
  if (file.document.nodes.every(({ kind }) => kind === 'option'))
    return [optionIn(file.document.nodes, key) ?? []].flat();
  const paths = path.startsWith('totem.') ? [path, path.slice('totem.'.length)] : [path];
  return paths
    .flatMap((one) => sectionsAt(file.document.nodes, one))
    .flatMap(({ nodes }) => optionIn(nodes, key) ?? []);
}

/** The netmask is not in the file: a network is taken for a /16, or for a /8 when it ends in three zeros. */
function mayHold(network: string, address: string): boolean {
  const parts = network.endsWith('.0.0') ? 1 : 2;
  return network.split('.', parts).join('.') === address.split('.', parts).join('.');
}

function lacksCount(file: CorosyncFile): boolean {
  const isCounted = /^[ \t]*(?:nodelist|expected_votes)\b|\.\.\./m.test(file.text);
  return !isCounted && all(file, 'totem.interface', 'bindnetaddr').length > 0;
}

function memberCount({ document }: CorosyncFile): number {
  return sectionsAt(document.nodes, 'nodelist.node').length;
}
