// The real fence-monitor.py: its decisions against simulated Pacemaker tools, and its probe against sockets on loopback.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

function after(...phases: readonly object[]): {
  readonly actions: string[];
  readonly unclean: string[];
  readonly cibReads: number;
} {
  const input = JSON.stringify([{ seconds: 4 }, ...phases]);
  const world = join(import.meta.dirname, 'testing/fence_monitor_world.py');
  return JSON.parse(execFileSync('python3', ['-B', world], { input, encoding: 'utf8' })) as ReturnType<typeof after>;
}

const lost = (seconds: number, ...hosts: readonly string[]): object => ({ seconds, failed: hosts, silent: hosts });
const CONTROLLERS = ['ctl1', 'ctl2', 'ctl3'];
const MOST = ['cmp1', 'cmp2', 'cmp3'];
const FAILED = { seconds: 60, failed: ['cmp1'] };
const HOLDER_UNFENCED = { seconds: 20, offline: ['ctl2'] };
const RETRYING = { seconds: 60, retrying: ['cmp1'], silent: ['cmp1'] };

it.each<[string, readonly object[]]>([
  ['that nobody reaches', [lost(16, 'cmp1')]],
  ['that only the DC reaches', [{ ...FAILED, blind: ['ctl2', 'ctl3'] }]],
  ['after Pacemaker has forgotten the failure', [lost(2, 'cmp1'), RETRYING]],
  ['that died with the holder of its connection', [{ seconds: 60, erased: ['cmp1'], silent: ['cmp1'] }]],
  ['whose connection is on a dead, unfenced controller', [HOLDER_UNFENCED, { ...HOLDER_UNFENCED, silent: ['cmp1'] }]],
  ['whose failure the DC missed', [{ ...lost(4, 'cmp1'), killed: ['ctl1'] }, RETRYING]],
  ['after all monitors were restarted', [lost(4, 'cmp1'), { seconds: 4, killed: CONTROLLERS }, RETRYING]],
  ['that is off during a mass failure', [{ ...lost(300, ...MOST), off: ['cmp1'] }]],
  ['that stays lost after a mass failure', [lost(60, ...MOST), lost(180, 'cmp1')]],
])('fences a host %s, once', (_title, phases) => {
  expect(after(...phases).actions).toEqual(['fence cmp1']);
});

it.each<[string, readonly object[]]>([
  ['only the DC cannot reach a host', [{ ...FAILED, blind: ['ctl1'] }]],
  ['the internal network is down', [{ ...FAILED, isolated: CONTROLLERS }]],
  ['a host answers in between', [lost(8, 'cmp1'), { ...FAILED, seconds: 2 }, lost(8, 'cmp1')]],
  ['a host was shut down cleanly', [RETRYING]],
  ['a host reconnected and was then shut down', [lost(6, 'cmp1'), { seconds: 4 }, RETRYING]],
  ['most hosts are lost within seconds', [lost(6, 'cmp1'), lost(600, ...MOST)]],
  ['hosts return one by one after a mass failure', [lost(20, ...MOST), lost(50, 'cmp1')]],
  ['only the holder of the connections is dead', [HOLDER_UNFENCED]],
  ['most hosts of a dead holder are lost', [HOLDER_UNFENCED, { ...HOLDER_UNFENCED, silent: MOST }]],
  ['there is no quorum', [{ ...lost(60, 'cmp1'), quorum: 0 }]],
  ['the cluster is in maintenance mode', [{ ...lost(60, 'cmp1'), maintenance: true }]],
  [
    'the second vote is stale',
    [
      { ...FAILED, blind: ['ctl2'] },
      { ...FAILED, blind: ['ctl1'], killed: ['ctl2'] },
    ],
  ],
])('fences nobody when %s', (_title, phases) => {
  expect(after(...phases).actions).toEqual([]);
});

it('backs off from a dead BMC, and shows the host as unclean until it is fenced or back', () => {
  const failing = { ...lost(200, 'cmp1'), deadBmc: ['cmp1'] };
  expect(after(failing)).toMatchObject({ actions: Array(4).fill('fence cmp1'), unclean: ['cmp1'] });
  expect(after(failing, lost(120, 'cmp1')).unclean).toEqual([]);
  expect(after(failing, { seconds: 2 }).unclean).toEqual([]);
});

it('does not leave a fenced host unclean when attributes reach the CIB late', () => {
  const result = after({ ...lost(30, 'cmp1'), cibLags: true }, lost(10, 'cmp1'));
  expect(result).toMatchObject({ actions: ['fence cmp1'], unclean: [] });
});

it.each([
  ['fenced', lost(60, 'cmp1')],
  ['shut down', RETRYING],
])('stops reading the whole CIB while a host stays %s, and still fences the next one', (_title, away) => {
  expect(after(away, away).cibReads).toBe(after(away).cibReads);
  const next = { ...RETRYING, seconds: 16, failed: ['cmp2'], silent: ['cmp1', 'cmp2'] };
  expect(after(away, next).actions).toEqual([...after(away).actions, 'fence cmp2']);
});

it('keeps a host with a watchdog disconnected while it is fenced', () => {
  expect(after(lost(20, 'cmp4')).actions).toEqual(['ban', 'reboot cmp4', 'unban']);
  expect(after({ ...HOLDER_UNFENCED, silent: ['cmp4'] }).actions).toEqual(['ban', 'reboot cmp4', 'unban']);
});

it('does not repeat a fencing that the ban has triggered', () => {
  expect(after({ ...lost(20, 'cmp4'), fencedUnderBan: ['cmp4'] }).actions).toEqual(['ban', 'unban']);
});

it('tells a hung host from one whose daemon answers or is down', () => {
  const script = `import runpy, socket, sys, threading
responds = runpy.run_path(sys.argv[1])["responds"]
alive, hung, down = socket.create_server(("127.0.0.1", 0)), socket.create_server(("127.0.0.1", 0)), socket.socket()
down.bind(("127.0.0.1", 0))
threading.Thread(target=lambda: alive.accept()[0].close()).start()
print(*(responds(*each.getsockname()) for each in (alive, hung, down)))`;
  const program = join(import.meta.dirname, 'fence-monitor.py');
  expect(execFileSync('python3', ['-c', script, program], { encoding: 'utf8' })).toBe('True False True\n');
});
