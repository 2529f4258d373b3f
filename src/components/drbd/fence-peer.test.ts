// Executes the installed fence handler with its rendered settings against stand-ins for Pacemaker's tools.
// Scenarios advance with each full CIB query and the handler's timeouts are zero, so nothing depends on the clock.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { stubHost } from '../../../test/support/stub-host.ts';
import { fenceConstraint } from './fence-constraint.ts';
import { FENCE_PATH } from './fence-peer.ts';
import { desiredPair } from './testing/pair.ts';

const { fileOf } = desiredPair();
const history = (operation: string): string =>
  `<lrm><lrm_resources><lrm_resource id="mirror"><lrm_rsc_op id="mirror_last_0" operation="${operation}" rc-code="0"/></lrm_resource></lrm_resources></lrm>`;
const peer = (crmd: number, expected: string, lrm = ''): string =>
  `<node_state uname="srv2" in_ccm="${crmd}" crmd="${crmd}" expected="${expected}">${lrm}</node_state>`;
const cib = (node: string, newest?: string): string =>
  `<cib><configuration><constraints>${newest === undefined ? '' : fenceConstraint(newest)}</constraints></configuration><status>${node}</status></cib>`;

const ONLINE = peer(1_766_570_000, 'member', history('start'));
const LOST = peer(0, 'member', history('start'));
const FENCED = peer(0, 'down');
const SECONDARY = 'ro:Secondary/Unknown ds:UpToDate';
/** DRBD reconnects at this CIB query, which ends a handler that is still waiting. */
const RECONNECT_AT = 5;

interface Scenario {
  /** Answers to successive queries; the last one repeats. */
  readonly cibs: readonly string[];
  readonly drbd?: string;
  /** Runs `fence-peer unfence` with these disk states. */
  readonly unfence?: string;
  readonly stubs?: Readonly<Record<string, string>>;
  readonly settings?: object;
}

function peerAttributes({ link, score }: { readonly link: string; readonly score: string }): string {
  return `value=$(case $3 in mirror-link) ${link} ;; master-mirror) ${score} ;; esac) || exit
echo "name=\\"$3\\" host=\\"$5\\" value=\\"$value\\""`;
}

const STUBS = {
  logger: ':',
  ping: ':',
  crm_node: 'echo 1',
  crmadmin: 'echo "Controller on srv2 in state S_NOT_DC: ok"',
  attrd_updater: peerAttributes({ link: 'echo 1', score: 'echo 1000' }),
  crm_attribute: 'echo "$4 $2 $7" >>$ROOT/log',
  cibadmin: `[ "$1" != --create ] || echo "<constraints>$5</constraints>" >$ROOT/created
[ "$1" = --query ] || { ! flock -n $ROOT/lock echo unlocked && echo "constraint $1"; exit; } >>$ROOT/log
read -r n <$ROOT/queries
[ "$2" != --scope ] || { cat $ROOT/created || cat $ROOT/cib$((n ? n : 1)); exit; }
n=$((n + 1)); echo $n >$ROOT/queries
[ $n -lt ${RECONNECT_AT} ] || echo ' 0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----' >$ROOT/drbd
cat $ROOT/cib$n`,
};

function handle(scenario: Scenario): readonly unknown[] {
  const { cibs, drbd = 'ro:Primary/Unknown ds:UpToDate', unfence, stubs, settings } = scenario;
  const host = stubHost({});
  onTestFinished(() => host.remove());
  const write = (name: string, text = ''): void => writeFileSync(join(host.root, name), text, { mode: 0o755 });
  for (const [name, body] of Object.entries({ ...STUBS, ...stubs })) host.stub(name, body);
  for (let query = 1; query <= RECONNECT_AT; query += 1) write(`cib${query}`, cibs[query - 1] ?? cibs.at(-1));
  write('queries', '0\n');
  write('drbd', `version: 8.4.11\n 0: cs:WFConnection ${drbd}/DUnknown C s-----\n`);
  if (unfence !== undefined) write('drbd', ` 0: cs:Connected ro:Primary/Secondary ds:${unfence} C r-----\n`);
  write('fence-peer', fileOf('srv1', `${FENCE_PATH}/fence-peer`));
  const rendered = JSON.parse(fileOf('srv1', `${FENCE_PATH}/fence-peer.json`)) as object;
  const files = { status_file: join(host.root, 'drbd'), lock_file: join(host.root, 'lock') };
  const times = { link_seconds: 0, handover_seconds: 0, promotion_seconds: 0, poll_seconds: 0 };
  write('fence-peer.json', JSON.stringify({ ...rendered, ...times, ...files, ...settings }));
  const { code, stderr } = host.run(`timeout 60 ${host.root}/fence-peer ${unfence === undefined ? '' : 'unfence'}`);
  expect(stderr).toBe('');
  return [...host.log(), code];
}

const CREATE = 'constraint --create';
const DELETE = 'constraint --delete';
const RECONNECTED = 1;
const IN_SYNC = 'UpToDate/UpToDate';

it.each<readonly [string, Scenario]>([
  ['it is isolated', { cibs: [cib(LOST)], stubs: { crm_node: 'echo 0', crmadmin: 'exit 124', ping: 'exit 1' } }],
  ['it has quorum but fencing fails', { cibs: [cib(LOST)] }],
  ['the CIB still lists a silent peer as online', { cibs: [cib(ONLINE)], stubs: { crmadmin: 'exit 124' } }],
  ['the peer is expected down but was not fenced', { cibs: [cib(peer(0, 'down', history('start')))] }],
  ['only a minority considers the peer down', { cibs: [cib(FENCED)], stubs: { crm_node: 'echo 0' } }],
  ['the peer holds the constraint', { cibs: [cib(ONLINE, 'srv2')] }],
  ['Pacemaker gives no usable answer', { cibs: ['', '<cib', cib('')] }],
])('keeps a primary suspended until DRBD reconnects when %s', (_name, scenario) => {
  expect(handle(scenario)).toEqual([RECONNECTED]);
});

it('stays suspended when the peer vanishes while the constraint is created', () => {
  const stubs = { crmadmin: `[ ! -e $ROOT/log ] && ${STUBS.crmadmin}` };
  expect(handle({ cibs: [cib(ONLINE), cib(LOST, 'srv1')], stubs })).toEqual([CREATE, DELETE, RECONNECTED]);
});

it('stays suspended when the constraint is rejected', () => {
  const stubs = { cibadmin: `[ "$1" != --create ] || exit 78\n${STUBS.cibadmin}` };
  expect(handle({ cibs: [cib(FENCED)], stubs })).toEqual([RECONNECTED]);
});

it('stays suspended when its constraint may exist in its own partition only', () => {
  expect(handle({ cibs: [cib(LOST, 'srv1')] })).toEqual([DELETE, RECONNECTED]);
});

it('creates the constraint again after a late delete', () => {
  const stubs = { crmadmin: `echo '<cib/>' >$ROOT/cib1; ${STUBS.crmadmin}` };
  expect(handle({ cibs: [cib(ONLINE, 'srv1'), cib(ONLINE)], stubs })).toEqual([CREATE, 4]);
});

it('removes a constraint that it created during a handshake', () => {
  const logger = `sed -i s/WFConnection/WFReportParams/ $ROOT/drbd
{ sleep 0.3; sed -i 's/WFReportParams/Connected/; s/DUnknown/UpToDate/' $ROOT/drbd; } >/dev/null 2>&1 &`;
  expect(handle({ cibs: [cib(ONLINE)], stubs: { logger } })).toEqual([CREATE, DELETE, RECONNECTED]);
});

it.each<readonly [string, Scenario, readonly unknown[]]>([
  ['resumes once the peer is fenced', { cibs: [cib(LOST), cib(LOST), cib(FENCED)] }, [CREATE, 7]],
  ['resumes after a clean shutdown of the peer', { cibs: [cib(peer(0, 'down', history('stop')))] }, [CREATE, 7]],
  ['resumes when only replication is cut', { cibs: [cib(ONLINE)] }, [CREATE, 4]],
  [
    'does not hand over to a peer that it has excluded',
    { cibs: [cib(ONLINE, 'srv1')], stubs: { ping: 'exit 1' } },
    [4],
  ],
  ['unfence removes its own constraint', { cibs: [cib(ONLINE, 'srv1')], unfence: IN_SYNC }, [DELETE, 0]],
  ["unfence keeps the peer's constraint", { cibs: [cib(ONLINE, 'srv2')], unfence: IN_SYNC }, [0]],
  ['unfence waits for the resync', { cibs: [cib(ONLINE, 'srv1')], unfence: 'UpToDate/Inconsistent' }, [0]],
  ['reuses its own constraint', { cibs: [cib(FENCED, 'srv1')] }, [7]],
  ['promotes after fencing', { cibs: [cib(FENCED)], drbd: SECONDARY, stubs: { ping: 'exit 1' } }, [CREATE, 7]],
  ['does not promote beside an unfenced peer', { cibs: [cib(LOST)], drbd: SECONDARY }, [1]],
  ['does not promote stale data', { cibs: [cib(FENCED, 'srv2')], drbd: SECONDARY }, [1]],
  ['does not promote data of unknown age', { cibs: [cib(FENCED)], drbd: 'ro:Secondary/Unknown ds:Consistent' }, [1]],
  [
    'asks to be fenced when only its own link is cut, and continues if nobody does',
    { cibs: [cib(ONLINE)], stubs: { ping: 'exit 1' } },
    ['terminate srv1 --update', 'terminate srv1 --delete', CREATE, 4],
  ],
  [
    'continues when both have lost the witness',
    {
      cibs: [cib(ONLINE)],
      stubs: { ping: 'exit 1', attrd_updater: peerAttributes({ link: 'echo 0', score: 'echo 1000' }) },
    },
    [CREATE, 4],
  ],
  ...['exit 105', 'echo', 'echo 10'].map((score): [string, Scenario, unknown[]] => [
    `does not hand over to a peer without an UpToDate disk (${score})`,
    { cibs: [cib(ONLINE)], stubs: { ping: 'exit 1', attrd_updater: peerAttributes({ link: 'echo 1', score }) } },
    [CREATE, 4],
  ]),
  [
    'continues without a witness',
    { cibs: [cib(ONLINE)], stubs: { ping: 'exit 1' }, settings: { witness: null } },
    [CREATE, 4],
  ],
])('%s', (_name, scenario, expected) => {
  expect(handle(scenario)).toEqual(expected);
});
