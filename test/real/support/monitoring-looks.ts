// What the tests of monitoring ask of twins: what it costs a host, and whether the dashboard for Grafana has something to draw.
import { systemClock } from '../../../src/lib/system-clock.ts';
import { sh } from '../../../src/remote/shell.ts';
import { MINUTES, say } from './lab-tools.ts';

/** Runs a script on a host, and resolves with what it printed. */
type On = (host: string, script: string) => Promise<string>;

const DAEMONS = ['prometheus', 'prometheus-alertmanager', 'prometheus-node-exporter', 'prometheus-mysqld-exporter'];
/** Seconds between two runs of the collector. */
const COLLECTS_EVERY = 30;

/** Lines of `unit nanoseconds KiB`. The memory is resident and its own: programs lie in the page cache once. */
const SPENT = `for unit in ${DAEMONS.join(' ')}; do
  pid=$(systemctl show --value -p MainPID $unit); [ "$pid" != 0 ] || continue
  echo $unit $(systemctl show --value -p CPUUsageNSec $unit) $(sed -n 's/^RssAnon:\\s*\\([0-9]*\\).*/\\1/p' /proc/$pid/status)
done`;
/** Of one run, with the programs that it starts. */
const COLLECTOR = `bash -c 'TIMEFORMAT="%U %S"; time /usr/local/lib/hastack/collect' 2>&1`;

/** Waits so long, then says what monitoring took meanwhile. What RabbitMQ and HAProxy spend on answering is not in it. */
export async function costOver(minutes: number, hosts: readonly string[], on: On): Promise<void> {
  const spent = async (host: string) =>
    (await on(host, SPENT))
      .trim()
      .split('\n')
      .map((line) => line.split(' '))
      .map(([unit = '', nanoseconds, kib]) => ({ unit, seconds: Number(nanoseconds) / 1e9, mib: Number(kib) / 1024 }));
  const before = await Promise.all(hosts.map(spent));
  await systemClock.sleep(minutes * MINUTES);
  for (const [index, host] of hosts.entries()) {
    const parts = (await spent(host)).map(({ unit, seconds, mib }, at) => ({
      unit,
      mib,
      share: (seconds - (before[index]?.[at]?.seconds ?? 0)) / (minutes * 60),
    }));
    const run = (await on(host, COLLECTOR)).trim().split(' ').map(Number);
    parts.push({ unit: 'collector', mib: 0, share: sum(run) / COLLECTS_EVERY });
    const all = { unit: host, mib: sum(parts.map(({ mib }) => mib)), share: sum(parts.map(({ share }) => share)) };
    say([all, ...parts].map(({ unit, mib, share }) => `${unit} ${mib.toFixed(0)} MiB ${percent(share)}`).join(', '));
  }
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, each) => all + each, 0);
const percent = (share: number): string => `${(share * 100).toFixed(2)} %`;

export interface Series {
  readonly metric: Readonly<Record<string, string>>;
}

/** Asks the Prometheus of ctl1, which has this address. */
export function prometheusAt(address: string, on: On): (query: string) => Promise<readonly Series[]> {
  const url = `http://${address}:9090/api/v1/query`;
  return async (query) => {
    const said = await on('ctl1', sh`curl -sS --fail-with-body --data-urlencode ${`query=${query}`} ${url}`);
    return (JSON.parse(said) as { readonly data: { readonly result: readonly Series[] } }).data.result;
  };
}

/** Titles, with how many lines each would draw. `exported`: what `hastack export --json` printed. */
export async function panelsOf(exported: string, ask: ReturnType<typeof prometheusAt>) {
  const { files } = JSON.parse(exported) as { readonly files: readonly { name: string; text: string }[] };
  const board = files.find(({ name }) => name === 'hastack-grafana.json')?.text ?? '';
  const { panels } = JSON.parse(board) as {
    readonly panels: readonly { title: string; targets: { expr: string }[] }[];
  };
  return Promise.all(
    panels.map(async ({ title, targets }) => ({ title, lines: (await ask(targets[0]?.expr ?? '')).length })),
  );
}
