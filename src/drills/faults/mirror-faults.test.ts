// What is failed on a pair of servers with mirrored disks. The scripts really run; DRBD is played by a file with its state.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { fakeClock } from '../../lib/fake-clock.ts';
import { HastackError } from '../../model/error.ts';
import type { FaultContext } from '../drill.ts';
import type { DrillHosts } from '../hosts.ts';
import { shellHosts } from '../testing/shell-hosts.ts';
import { loseDisk } from './disk-lost.ts';
import { bothWrite } from './evidence.ts';
import type { Fault } from './fault.ts';
import { mayBeFenced } from './fenced.ts';
import { bothWrote, lostLocks, servedAlone } from './kernel-log.ts';
import { leavesItToPeople, splitBrain } from './split-brain.ts';
import { staggeredReturn } from './staggered-return.ts';

let calls: string[];
let folder: string;
beforeEach(() => {
  calls = [];
  folder = mkdtempSync(join(tmpdir(), 'hastack-mirror-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const MIRRORED = 'cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate';
const DISKLESS = 'cs:Connected ro:Primary/Secondary ds:Diskless/UpToDate';
const APART = 'cs:StandAlone ro:Secondary/Unknown ds:UpToDate/DUnknown';
const stateOf = (host: string): string => join(folder, host);
const says = (host: string, state: string): void => writeFileSync(stateOf(host), ` 0: ${state} C r-----\n`);

/** `then`: what DRBD says after a command. */
function pair(then: Readonly<Record<string, string>> = {}): DrillHosts {
  const answers = Object.entries(then).map(
    ([command, state]) => `'${command}') echo ' 0: ${state} C r' >/proc/drbd ;;`,
  );
  const hosts = shellHosts(
    `timeout() { shift; "$@"; }
sleep() { :; }
mkdir() { :; }
mount() { log "mount $*"; }
umount() { log "umount $*"; }
systemctl() { :; }
crm_attribute() { log "crm_attribute $*"; }
drbdadm() { log "drbdadm $*"; case "$*" in ${answers.join(' ')} esac; }
`.replaceAll('/proc/drbd', '"$DRBD"'),
    calls,
  );
  return {
    ...hosts,
    run: (host, text, options) => {
      const here = text.replaceAll('/proc/drbd', '"$DRBD"').replaceAll('/run/hastack-drill-split/', `${folder}/`);
      return hosts.run(host, `DRBD='${stateOf(host)}'\n${here}`, options);
    },
  };
}

describe('loseDisk', () => {
  it('has DRBD give the disk up, and take it back', async () => {
    says('srv1', MIRRORED);
    const hosts = pair({ 'detach --force mirror': DISKLESS, 'attach mirror': MIRRORED });
    const fault = loseDisk({ hosts, host: 'srv1' });
    await fault.guard(60);
    await fault.inject();
    await fault.heal();
    await fault.heal();
    expect(calls.filter((call) => call.startsWith('drbdadm'))).toEqual([
      'drbdadm detach --force mirror',
      'drbdadm attach mirror',
    ]);
  });

  it('takes no disk from a server whose other one is behind', async () => {
    says('srv1', 'cs:SyncSource ro:Primary/Secondary ds:UpToDate/Inconsistent');
    await expect(loseDisk({ hosts: pair(), host: 'srv1' }).guard(60)).rejects.toThrow(/not mirrored now/);
    expect(calls).toEqual([]);
  });
});

describe('two servers that both write', () => {
  it.each([
    ['one of them', MIRRORED, 'cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate', undefined],
    ['both', MIRRORED, 'cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown', 'srv1 and srv2 both write'],
  ])('%s', async (_name, first, second, expected) => {
    says('srv1', first);
    says('srv2', second);
    const found = await bothWrite(pair(), ['srv1', 'srv2']);
    expect(found?.slice(0, expected?.length)).toBe(expected);
  });

  it('one that is off writes nothing', async () => {
    says('srv1', MIRRORED);
    const hosts = pair();
    const off = new HastackError({ code: 'unreachable', message: 'srv2 does not answer', hint: 'switch it on' });
    const run: DrillHosts['run'] = (host, ...rest) =>
      host === 'srv2' ? Promise.reject(off) : hosts.run(host, ...rest);
    expect(await bothWrite({ ...hosts, run }, ['srv1', 'srv2'])).toBeUndefined();
  });
});

describe('splitBrain', () => {
  const both = (hosts: DrillHosts) => ({ hosts, serves: 'srv1', standsBy: 'srv2' });

  it('forces the one that stands by while Pacemaker looks away, and throws away what only the drill wrote', async () => {
    says('srv1', MIRRORED);
    says('srv2', 'cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate');
    const fault = splitBrain(both(pair({ 'connect mirror': APART, 'connect --discard-my-data mirror': MIRRORED })));
    await fault.inject();
    expect(calls[0]).toBe('crm_attribute --name maintenance-mode --update true');
    expect(calls).toContain('drbdadm primary --force mirror');
    expect(calls.at(-1)).toBe('crm_attribute --name maintenance-mode --delete');
    expect(readFileSync(join(folder, 'drill-split'), 'utf8')).toBe('written by a drill\n');
    await fault.heal();
    expect(calls.at(-1)).toBe('drbdadm connect --discard-my-data mirror');
  });

  it('gives the cluster back to Pacemaker when it fails', async () => {
    says('srv1', MIRRORED);
    says('srv2', MIRRORED);
    await expect(splitBrain(both(pair())).inject()).rejects.toThrow(/connected them again/);
    expect(calls.at(-1)).toBe('crm_attribute --name maintenance-mode --delete');
  });

  it.each([
    ['says it and leaves it', APART, new Error('recover left something: the disks are not mirrored'), undefined],
    ['decides by itself', MIRRORED, undefined, 'the disks are mirrored again, and nobody has said whose data go'],
    ['says nothing', APART, undefined, 'recover does not say that the disks are not mirrored: it found nothing to do'],
  ])('a recovery that %s', async (_name, state, error, expected) => {
    says('srv2', state);
    const recover = () => (error === undefined ? Promise.resolve() : Promise.reject(error));
    expect(await leavesItToPeople(both(pair()), recover)).toBe(expected);
  });
});

describe('power of a pair', () => {
  function place(seen: string[]) {
    const clock = fakeClock();
    const note = (what: string) => async (host: string) =>
      void seen.push(`${what} ${host} ${clock.monotonic() / 1000}`);
    const actions = {
      powerReady: async () => undefined,
      powerOff: note('off'),
      powerOn: note('on'),
      shutDown: note(''),
    };
    const hosts: DrillHosts = { ...pair(), run: async () => ({ code: 0, stdout: '', stderr: '' }) };
    return { clock, hosts, actions };
  }

  it.each([
    ['older', ['on srv2 0', 'on srv1 300']],
    ['newer', ['on srv1 0', 'on srv2 300']],
  ] as const)('comes back with the %s data first', async (first, back) => {
    const seen: string[] = [];
    const at = place(seen);
    const fault = staggeredReturn(at, { newer: 'srv1', older: 'srv2', first, gapSeconds: 300 });
    await Promise.all([fault.inject(), at.clock.runAll()]);
    expect(seen.toSorted()).toEqual(['off srv1 0', 'off srv2 0', 'off srv2 0']);
    await Promise.all([fault.heal(), at.clock.runAll()]);
    expect(seen.slice(3)).toEqual(back);
  });

  it('brings both back at once when the drill was interrupted', async () => {
    const seen: string[] = [];
    const at = { ...place(seen), hosts: pair() };
    const fault = staggeredReturn(at, { newer: 'srv1', older: 'srv2', first: 'older', gapSeconds: 300 });
    await fault.heal(undefined, AbortSignal.abort());
    expect(seen).toEqual(['on srv2 0', 'on srv1 0']);
  });

  it.each([
    ['cs:WFConnection ro:Primary/Unknown ds:UpToDate/Outdated', 3],
    ['cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown', 1],
  ])('cuts the second one only when it has gone on alone: %s', async (state, cuts) => {
    const seen: string[] = [];
    says('srv1', state);
    const both = { newer: 'srv1', older: 'srv2', first: 'newer', gapSeconds: 300 } as const;
    await Promise.allSettled([staggeredReturn({ ...place(seen), hosts: pair() }, both).inject()]);
    expect(seen).toHaveLength(cuts);
  });

  it('heals a server that was fenced only when it is back', async () => {
    const seen: string[] = [];
    const at = place(seen);
    const hosts: DrillHosts = {
      ...at.hosts,
      run: async () => ({ code: seen.length < 2 ? 255 : 0, stdout: '', stderr: '' }),
    };
    const cut = { heal: async () => void seen.push('healed') } as unknown as Fault;
    await Promise.all([mayBeFenced({ ...at, hosts }, 'srv1', cut).heal(), at.clock.runAll()]);
    expect(seen).toEqual(['on srv1 0', 'on srv1 0.5', 'healed']);
  });
});

describe('what kernels have logged', () => {
  const after = (journalctl: string): FaultContext =>
    ({
      hosts: shellHosts(`journalctl() { ${journalctl}; }`, calls),
      clock: fakeClock(),
      began: 0,
      placement: { members: () => ['srv1', 'srv2'], instance: { host: 'srv2' } },
    }) as unknown as FaultContext;
  const CALM = 'echo "drbd mirror: Handshake successful"; echo "NFSD: starting 20-second grace period"';

  it('tells that both servers wrote', async () => {
    expect(await bothWrote(after(CALM))).toBeUndefined();
    expect(await bothWrote(after('echo "block drbd0: Split-Brain detected but unresolved"'))).toContain('both wrote');
  });

  it('tells that disks of instances give errors', async () => {
    expect(await lostLocks(after(CALM))).toBeUndefined();
    expect(await lostLocks(after('echo "NFS: 10.10.10.9: lost 2 locks"'))).toContain('srv2 get errors');
  });

  it('tells whether a server served before it met the other', async () => {
    const promoted = 'echo "drbd0: role( Secondary -> Primary )"';
    const met = 'echo "drbd0: peer( Unknown -> Secondary ) conn( WFReportParams -> WFBitMapS )"';
    expect(await servedAlone(after(`${promoted}; ${met}`), 'srv1')).toBe(true);
    expect(await servedAlone(after(`${met}; ${promoted}`), 'srv1')).toBe(false);
  });

  it('takes a log that cannot be read for no proof', async () => {
    await expect(bothWrote(after('return 1'))).rejects.toThrow(HastackError);
  });
});
