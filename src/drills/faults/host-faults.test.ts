// A VIP deleted, a certificate that has expired, a disk that is full, hosts rebooted: the scripts really run, on files
// of a directory of their own; programs that would touch this machine are played.
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import type { DrillHosts } from '../hosts.ts';
import { shellHosts } from '../testing/shell-hosts.ts';
import { expireCertificate } from './certificate-expired.ts';
import { fillDisk } from './disk-full.ts';
import { noticed, refusesWrites } from './evidence.ts';
import type { Fault } from './fault.ts';
import { cutAllPower } from './power-cut.ts';
import { rebootInTurn } from './rolling-reboot.ts';
import { together } from './together.ts';
import { setClockAhead } from './clock-jump.ts';
import { takeMemory } from './memory-short.ts';
import { claimVip } from './vip-claimed.ts';
import { deleteVip } from './vip-deleted.ts';

let calls: string[];
let folder: string;
beforeEach(() => {
  calls = [];
  folder = mkdtempSync(join(tmpdir(), 'hastack-faults-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const SYSTEMCTL = 'systemctl() { log "systemctl $*"; [ "$1" != is-active ] || [ -z "$STOPPED" ]; }\n';

/** Paths of the host are paths in the folder of the test. */
function inFolder(hosts: DrillHosts, path: string): DrillHosts {
  return { ...hosts, run: (host, text, options) => hosts.run(host, text.replaceAll(path, folder), options) };
}

describe('deleteVip', () => {
  const shown = `ip() { log "ip $*"; [ "$2" != addr ] || [ -n "$GONE" ] || echo '2: eno1    inet 10.10.1.10/32 scope global eno1'; }\n`;

  it('deletes the address from the device that has it', async () => {
    const fault = deleteVip({ hosts: shellHosts(SYSTEMCTL + shown, calls), host: 'ctl1' }, '10.10.1.10');
    await fault.inject();
    expect(calls).toContain('ip addr del 10.10.1.10/32 dev eno1');
    expect(await fault.restored()).toBe(true);
    await fault.heal();
    expect(calls).not.toContain('systemctl start keepalived');
  });

  it('says so when the address is not there, and starts a Keepalived that has died', async () => {
    const gone = shellHosts(`GONE=1\nSTOPPED=1\n${SYSTEMCTL}${shown}`, calls);
    const fault = deleteVip({ hosts: gone, host: 'ctl1' }, '10.10.1.10');
    await expect(fault.inject()).rejects.toThrow(/not here/);
    await fault.heal();
    expect(calls).toContain('systemctl start keepalived');
  });
});

describe('setClockAhead', () => {
  const clock = (container: boolean) =>
    `systemd-detect-virt() { ${container ? ':' : 'false'}; }
date() {
  case $1 in
    --set=*) log "$*"; echo "\${1#--set=@}" >'${folder}/clock' ;;
    +%s) sed 's/[.].*//' '${folder}/clock' ;;
    *) cat '${folder}/clock' ;;
  esac
}
`;
  const place = (container: boolean) => ({
    hosts: inFolder(shellHosts(clock(container), calls), '/run/'),
    host: 'ctl1',
  });

  it('sets it ahead, and back to what it would show', async () => {
    writeFileSync(join(folder, 'clock'), '1000.5');
    const fault = setClockAhead(place(false), 600);
    await fault.guard(60);
    await fault.inject();
    expect(calls).toContain('--set=@1600');
    await fault.heal();
    const [, back = ''] = /^--set=@(.*)$/.exec(calls.findLast((call) => call.startsWith('--set')) ?? '') ?? [];
    expect(Number(back)).toBeGreaterThanOrEqual(1000.5);
    expect(Number(back)).toBeLessThan(1060);
    const before = calls.length;
    await fault.heal();
    expect(calls.slice(before).filter((call) => call.startsWith('--set'))).toEqual([]);
  });

  it('is refused where the clock is that of another machine', async () => {
    await expect(setClockAhead(place(true), 600).guard(60)).rejects.toThrow(/clock of its machine/);
  });
});

describe('takeMemory', () => {
  const guard = async (stubs: string) => takeMemory({ hosts: shellHosts(stubs, calls), host: 'ctl1' }).guard(60);

  it('is refused where the memory is that of another machine', async () => {
    await expect(guard('systemd-detect-virt() { :; }\n')).rejects.toThrow(/memory of its machine/);
  });

  it('is refused where there is too much of it', async () => {
    const large = 'systemd-detect-virt() { false; }\nawk() { echo 536870912 400000000; }\n';
    await expect(guard(large)).rejects.toThrow(/more than 64 GiB are free/);
  });
});

describe('cutAllPower', () => {
  const watched = (seen: string[], clock = fakeClock()) => ({
    clock,
    hosts: shellHosts('', calls),
    actions: {
      powerReady: async () => undefined,
      powerOff: async (host: string) => void seen.push(`off ${host} ${clock.monotonic() / 1000}`),
      powerOn: async (host: string) => void seen.push(`on ${host}`),
      shutDown: async (host: string) => void seen.push(`shut down ${host} ${clock.monotonic() / 1000}`),
      recover: async () => void seen.push('recover'),
    },
  });

  it.each([
    { shutdown: false, gone: ['off ctl2 0', 'off ctl1 5'] },
    { shutdown: true, gone: ['shut down ctl2 0', 'shut down ctl1 5'] },
  ])('takes them in the order given, with the gap between, and recovers when all are on', async (example) => {
    const seen: string[] = [];
    const place = watched(seen);
    const oneByOne = { names: ['ctl2', 'ctl1'], gapSeconds: 5, shutdown: example.shutdown };
    const fault = cutAllPower(place, ['ctl1', 'ctl2'], oneByOne);
    const cutting = fault.inject();
    await place.clock.advance(5000);
    await cutting;
    await fault.heal();
    expect(seen).toEqual([...example.gone, 'on ctl1', 'on ctl2', 'recover']);
  });

  it('cuts nothing when a board does not obey, or nobody could recover', async () => {
    const seen: string[] = [];
    const { actions, ...place } = watched(seen);
    const deaf = { ...actions, powerReady: () => Promise.reject(new Error('no board')) };
    await expect(cutAllPower({ ...place, actions: deaf }, ['ctl1']).guard(60)).rejects.toThrow(/no board/);
    const { recover: _recover, ...alone } = actions;
    await expect(cutAllPower({ ...place, actions: alone }, ['ctl1']).guard(60)).rejects.toThrow(/nobody is here/);
    const half = { names: ['ctl1'], gapSeconds: 5, shutdown: false };
    await expect(cutAllPower({ ...place, actions }, ['ctl1', 'ctl2'], half).guard(60)).rejects.toThrow(/every host/);
    expect(seen).toEqual([]);
  });
});

describe('claimVip', () => {
  const cluster = sampleCluster();
  // A module of that name in the working directory comes before Python's own.
  const program = `systemd-run() { while [ "$1" != -c ]; do shift; done; (cd "$FOLDER" && python3 "$@" >&3); }\n`;
  const hosts = (extra = '') =>
    shellHosts(`FOLDER='${folder}'\n${extra}${program}${SYSTEMCTL}ip() { echo "$HELD"; }\n`, calls);

  it('announces the address for a machine that does not exist, on the network of the VIP', async () => {
    writeFileSync(
      join(folder, 'socket.py'),
      `from _socket import inet_aton
AF_PACKET = SOCK_RAW = 0
class socket:
    def __init__(self, *kind): pass
    def bind(self, to): print("CALL bind", to[0])
    def send(self, frame): print("CALL frame", frame.hex()); raise SystemExit
`,
    );
    await claimVip({ hosts: hosts(), cluster, host: 'ctl2' }, '10.10.1.10').inject();
    expect(calls).toContain('bind eno1');
    const [everybody, nobody, address] = ['ffffffffffff', '020000000bad', '0a0a010a'];
    const reply = `${everybody}${nobody}08060001080006040002${nobody}${address}${everybody}${address}`;
    expect(calls).toContain(`frame ${reply}`);
  });

  it('is refused where the address is held, and for networks without ARP', async () => {
    const held = claimVip({ hosts: hosts("HELD='2: eno1 inet 10.10.1.10/32'\n"), cluster, host: 'ctl2' }, '10.10.1.10');
    await expect(held.guard(60)).rejects.toThrow(/held here/);
    expect(() => claimVip({ hosts: hosts(), cluster, host: 'ctl2' }, 'fd00::10')).toThrow(/cannot claim/);
  });
});

describe('one fault on several hosts', () => {
  it('is healed everywhere, also when one host does not answer', async () => {
    const healed: string[] = [];
    const on = (host: string): Fault => ({
      kind: 'resolvers-dead',
      target: `host/${host}`,
      guard: async () => undefined,
      inject: async () => undefined,
      heal: async () => {
        if (host === 'ctl1') throw new Error('ctl1 is away');
        healed.push(host);
      },
      restored: async () => host !== 'ctl1',
    });
    const fault = together([on('ctl1'), on('ctl2'), on('ctl3')]);
    await expect(fault.heal()).rejects.toThrow(/ctl1 is away/);
    expect([healed, await fault.restored(), fault.target]).toEqual([
      ['ctl2', 'ctl3'],
      false,
      'host/ctl1 host/ctl2 host/ctl3',
    ]);
  });
});

describe('expireCertificate', () => {
  it('puts one that has expired in its place, and the very same one back', async () => {
    const path = join(folder, 'haproxy-public.pem');
    writeFileSync(path, 'the good one\n', { mode: 0o640 });
    // Made by a real openssl where it can; the check of the date is played where it cannot.
    const openssl =
      'openssl() { case "$1" in req) echo expired >"$new/crt"; echo key >"$new/key" ;; x509) return 1 ;; esac; }\n';
    const hosts = inFolder(shellHosts(SYSTEMCTL + openssl, calls), '/etc/hastack/tls');
    const fault = expireCertificate({ hosts, host: 'ctl1' }, 'haproxy-public');
    await fault.inject();
    expect(readFileSync(path, 'utf8')).toBe('expired\nkey\n');
    expect(statSync(path).mode & 0o777).toBe(0o640);
    // A second injection must not save the expired one over the good one.
    await fault.inject();
    await fault.heal();
    expect(readFileSync(path, 'utf8')).toBe('the good one\n');
    expect(existsSync(`${path}.before-drill`)).toBe(false);
    expect(calls.filter((call) => call === 'systemctl reload haproxy')).toHaveLength(3);
    await fault.heal();
    expect(readFileSync(path, 'utf8')).toBe('the good one\n');
  });

  it('does not reload when the new one has not expired', async () => {
    writeFileSync(join(folder, 'haproxy-public.pem'), 'the good one\n');
    const openssl = 'openssl() { [ "$1" != req ] || { echo new >"$new/crt"; echo key >"$new/key"; }; }\n';
    const hosts = inFolder(shellHosts(SYSTEMCTL + openssl, calls), '/etc/hastack/tls');
    await expect(expireCertificate({ hosts, host: 'ctl1' }, 'haproxy-public').inject()).rejects.toThrow(/not expired/);
    expect(calls).not.toContain('systemctl reload haproxy');
  });
});

describe('fillDisk', () => {
  const disk = (avail: number, after: number, type = 'ext2/ext3'): string => `
stat() { echo ${type}; }
df() { if [ -e ${folder}/.hastack-drill-fill ]; then echo ${folder} 1000 ${after}; else echo ${folder} 1000 ${avail}; fi; }
fallocate() { log "fallocate $*"; : >"$3"; }
${SYSTEMCTL}`;

  it('leaves a hundredth, and takes its file away again', async () => {
    const fault = fillDisk({ hosts: shellHosts(disk(700, 10), calls), host: 'ctl1' }, folder);
    await fault.guard(60);
    expect(calls.find((call) => call.startsWith('systemd-run'))).toContain('rm -f "$file"');
    await fault.inject();
    expect(calls).toContain(`fallocate -l 690 ${folder}/.hastack-drill-fill`);
    await fault.heal();
    expect(existsSync(join(folder, '.hastack-drill-fill'))).toBe(false);
  });

  it('fails when the disk did not become full', async () => {
    const fault = fillDisk({ hosts: shellHosts(disk(700, 400), calls), host: 'ctl1' }, folder);
    await expect(fault.inject()).rejects.toThrow(/still free/);
  });

  it('never fills memory', async () => {
    const fault = fillDisk({ hosts: shellHosts(disk(700, 10, 'tmpfs'), calls), host: 'ctl1' }, folder);
    await expect(fault.guard(60)).rejects.toThrow(/in memory/);
    expect(calls.some((call) => call.startsWith('systemd-run'))).toBe(false);
  });
});

describe('rebootInTurn', () => {
  it('reboots the next host only when all was healthy again', async () => {
    const boots = new Map<string, number>();
    const happened: string[] = [];
    const hosts: DrillHosts = {
      close: async () => undefined,
      run: async (host, text) => {
        if (text.includes('systemctl reboot')) {
          happened.push(host);
          boots.set(host, (boots.get(host) ?? 0) + 1);
        }
        return { code: 0, stdout: String(boots.get(host) ?? 0), stderr: '' };
      },
    };
    const health = async () => {
      happened.push('healthy');
      return { healthy: true, problems: [] };
    };
    const clock = fakeClock();
    const rebooting = rebootInTurn({ hosts, health, clock }, ['ctl1', 'ctl2']).inject();
    await clock.runAll(60_000);
    await rebooting;
    expect(happened).toEqual(['ctl1', 'healthy', 'ctl2', 'healthy']);
  });
});

describe('evidence', () => {
  it('objects to a write that a minority takes', async () => {
    const taken = shellHosts('timeout() { :; }\n', calls);
    const refused = shellHosts('timeout() { return 1; }\n', calls);
    expect(await refusesWrites(taken, 'ctl1')).toContain('without a majority');
    expect(await refusesWrites(refused, 'ctl1')).toBeUndefined();
  });

  it('objects when nobody noticed', async () => {
    const health = async () => ({ healthy: false, problems: ['ctl1: Certificate: expired'] });
    expect(await noticed(health, 'certificate')).toBeUndefined();
    expect(await noticed(async () => ({ healthy: true, problems: [] }), 'certificate')).toContain('no health check');
  });
});
