// A cluster in memory for tests of the console: every check is green until a test says otherwise, the addresses are where
// they belong, and hosts can be cut off and brought back.
import { gzipSync } from 'node:zlib';
import { COMPONENTS } from '../../components/registry.gen.ts';
import type { Clock } from '../../model/clock.ts';
import type { Cluster } from '../../model/cluster.ts';
import { clusterComponents } from '../../run/desired.ts';
import { hostHealth } from '../../run/health.ts';
import type { RunInput } from '../../run/run.ts';
import { systemRandom } from '../../lib/system-random.ts';
import { FakeTransport } from '../../remote/fake.ts';
import type { FakeHandler } from '../../remote/fake.ts';
import type { CommandResult } from '../../remote/transport.ts';

/** What a server with work to do says of itself. */
const USE = `load 3.42 2.80 2.11 4/812 40012
up 1987233.10 30123456.78
processors 16
kernel 6.12.57+deb13-amd64
total 65806972 kB
available 21806972 kB
disk /dev/md0 102626232 71838362 25528602 74% /
disk /dev/md1 960300000 384120000 576180000 40% /var/lib/nova`;

export interface LivingHosts {
  readonly input: RunInput;
  /** `ctl1 galera`: the checks of this component are red there, for this reason. */
  readonly ill: Map<string, string>;
  /** Who has each VIP; those that are off have none. */
  readonly holders: Map<string, readonly string[]>;
  /** What every Alertmanager says, as its API has it; undefined: none answers. */
  alerts: readonly object[] | undefined;
  cut(...hosts: readonly string[]): void;
  restore(...hosts: readonly string[]): void;
}

export function livingHosts(cluster: Cluster, clock: Clock, stateRoot: string): LivingHosts {
  const context = {
    cluster,
    deployed: clusterComponents(cluster, COMPONENTS),
    identity: { secrets: new Map(), certificates: new Map(), caCertificate: '' },
  };
  const ill = new Map<string, string>();
  const off = new Set<string>();
  const workOn = maintained(clock);
  const holders = new Map<string, readonly string[]>();
  const holdersOf = (vip: Cluster['vips'][number]): readonly string[] =>
    holders.get(vip.name) ?? vip.hosts.filter((host) => !off.has(host)).slice(0, 1);
  const monitoring: Pick<LivingHosts, 'alerts'> = { alerts: [] };
  const answer = (host: string): FakeHandler => {
    const components = hostHealth(context, host)
      .failed('')
      .map(({ component }) => component);
    return ({ text }) => {
      const worked = workOn(host, text);
      if (worked !== undefined) return { code: 0, stdout: worked, stderr: '' };
      if (text.includes('/api/v2/alerts')) return toldBy(monitoring.alerts);
      if (text.includes('/proc/loadavg'))
        return { code: 0, stdout: `${USE}\n${workOn(host, 'marks') === '' ? '' : 'out haproxy'}`, stderr: '' };
      const addresses = cluster.vips
        .filter((vip) => holdersOf(vip).includes(host))
        .map(({ address }) => `2: eno1    inet ${address}/32 scope global eno1`);
      const checks = components.map((component, index) => {
        const reason = ill.get(`${host} ${component}`);
        return reason === undefined ? `${index} 0 well` : `${index} 1 ${reason}`;
      });
      return { code: 0, stdout: (text.startsWith('ip ') ? addresses : checks).join('\n'), stderr: '' };
    };
  };
  const transport = new FakeTransport(new Map(cluster.hosts.map(({ name }) => [name, answer(name)] as const)));
  return Object.assign(monitoring, {
    input: {
      cluster,
      command: 'serve',
      stateRoot,
      clock,
      random: systemRandom,
      emit: () => undefined,
      transport,
    },
    ill,
    holders,
    cut(...hosts: readonly string[]) {
      for (const host of hosts) {
        off.add(host);
        transport.cut(host);
      }
    },
    restore(...hosts: readonly string[]) {
      for (const host of hosts) {
        off.delete(host);
        transport.restore(host);
      }
    },
  });
}

function toldBy(alerts: LivingHosts['alerts']): CommandResult {
  if (alerts === undefined)
    return { code: 7, stdout: '', stderr: 'curl: (7) Failed to connect to 10.10.10.11 port 9093' };
  return { code: 0, stdout: `0\n${JSON.stringify(alerts)}`, stderr: '' };
}

/** What hosts answer to who maintains them; undefined: that is something else. */
function maintained(clock: Clock): (host: string, text: string) => string | undefined {
  const boots = new Map<string, number>();
  const out = new Set<string>();
  /** Of who is out of use; all control hosts have the same. */
  const notes = new Map<string, string>();
  return (host, text) => {
    if (text.includes('/out-of-use')) return noted(notes, text);
    const lock = /echo (taken|renewed|released)/.exec(text)?.[1];
    if (lock !== undefined) return lock;
    if (text === 'marks' || text.startsWith('ls -1 /var/lib/hastack/marks'))
      return out.has(host) ? 'drained-haproxy\n' : '';
    if (text.includes('/marks/drained-')) {
      if (text.startsWith('rm')) out.delete(host);
      else out.add(host);
      return '';
    }
    const seconds = Math.floor(clock.now() / 1000);
    if (text.includes('find /var/log')) return `+00:00\n${seconds} 90 /var/log/mysql/error.log\nend-of-facts\n`;
    if (text.includes('| gzip -c | base64')) return logOf(text, clock.now());
    if (text.includes('/api/v2/silence')) return `${seconds}\n[]`;
    if (text.includes('/api/v1/query_range')) return `${seconds}\n${JSON.stringify(pastUntil(seconds))}`;
    if (text.includes('systemctl reboot')) boots.set(host, (boots.get(host) ?? 0) + 1);
    else if (text.includes('random/boot_id')) return String(boots.get(host) ?? 0);
    else if (text.includes('--with-new-pkgs') && text.includes('--simulate'))
      return host === 'ctl2' ? 'update libssl3t64\nupdate openssl\nkernel 6.12.63+deb13-amd64\n' : '';
    else return undefined;
    return '';
  };
}

function noted(notes: Map<string, string>, text: string): string {
  const [, note, written = ''] = /'([^']+Z [^']+)' > \S+\/([^/;]+);/.exec(text) ?? [];
  if (note !== undefined) notes.set(written, notes.get(written) ?? note);
  const [, forgotten = ''] = /^rm -f \S+\/(\S+)$/.exec(text) ?? [];
  notes.delete(forgotten);
  return [...notes].map(([host, said]) => `/var/lib/hastack/out-of-use/${host}:${said}`).join('\n');
}

/** As Prometheus answers: busy by day, and for two days not measured. */
function pastUntil(end: number): object {
  const ats = Array.from({ length: 360 }, (_, index) => end - (359 - index) * 7200).filter(
    (at) => at < end - 12 * 86_400 || at > end - 10 * 86_400,
  );
  const shares = {
    processors: (at: number) => 0.35 + 0.25 * Math.sin((at / 86_400) * 2 * Math.PI),
    memory: (at: number) => 0.6 + 0.05 * Math.sin(at / 300_000),
    disk: (at: number) => 0.93 - (end - at) / 9_000_000,
  };
  const result = Object.entries(shares).map(([what, share]) => ({
    metric: { what },
    values: ats.map((at) => [at, String(share(at))]),
  }));
  return { status: 'success', data: { resultType: 'matrix', result } };
}

/** A database that lost its majority an hour ago; nothing else. */
function logOf(text: string, now: number): string {
  const at = new Date(now - 3_600_000).toISOString();
  const log = text.includes('error.log')
    ? `${at.slice(0, 19).replace('T', ' ')} 0 [Note] WSREP: Received NON-PRIMARY.\n`
    : `${at.slice(0, 19)}+0000 ctl1 cron[7]: job\n`;
  return gzipSync(log).toString('base64');
}
