// Open screens, time to connect and the busiest instances, from the first Prometheus that answers. Changes nothing.
// Manual: https://prometheus.io/docs/prometheus/2.53/querying/api/#instant-queries
import { DESKTOP_QUERIES } from '../components/monitoring/desktop-queries.ts';
import type { DesktopUse } from '../console/contract/desktops.ts';
import { DESKTOPS } from '../model/desktop-edge.ts';
import { askPrometheus } from '../operations/monitoring/host-history.ts';
import type { RunInput } from '../run/run.ts';
import { transportTo } from '../run/transport.ts';
import { sh } from '../remote/shell.ts';
import { publicContext } from './public-context.ts';

const BUSIEST = 5;
const UNKNOWN = { why: null, browsers: null, viewers: null, connectSeconds: null, failures: null, busiest: [] };
const TOP = `topk(${BUSIEST}, ${DESKTOP_QUERIES.processors})`;
const QUERY = Object.entries({
  ...DESKTOP_QUERIES,
  processors: TOP,
  memoryBytes: `${DESKTOP_QUERIES.memoryBytes} and ${TOP}`,
})
  .map(([what, query]) => `label_replace(${query}, "what", "${what}", "", "")`)
  .join(' or ');

interface Series {
  readonly metric: Readonly<Record<string, string>> & { readonly what: keyof typeof DESKTOP_QUERIES };
  readonly value: readonly [number, string];
}

export async function desktopUse(input: RunInput): Promise<DesktopUse> {
  if (!(DESKTOPS in input.cluster.services)) return { ...UNKNOWN, state: 'no-portal' };
  const asking = { context: publicContext(input.cluster), transport: transportTo(input), signal: input.signal };
  const answer = await askPrometheus(
    asking,
    (url) => sh`--data-urlencode ${`query=${QUERY}`} ${`${url}/api/v1/query`}`,
  );
  if (answer === 'none') return { ...UNKNOWN, state: 'not-kept' };
  return 'why' in answer ? { ...UNKNOWN, state: 'silent', why: answer.why } : useIn(answer.said);
}

export function useIn(text: string): DesktopUse {
  const { result } = (JSON.parse(text) as { readonly data: { readonly result: readonly Series[] } }).data;
  const valueOf = (labels: Partial<Series['metric']>): number | null => {
    const found = result.find(({ metric }) => Object.entries(labels).every(([name, value]) => metric[name] === value));
    // The median of nothing is NaN.
    return Number.isFinite(Number(found?.value[1])) ? Number(found?.value[1]) : null;
  };
  const busiest = result
    .filter(({ metric }) => metric.what === 'processors')
    .map(({ metric: { id = '', name = '', project = '' }, value }) => {
      const bytes = valueOf({ what: 'memoryBytes', id });
      return { id, name, project, processors: Number(value[1]), memoryMiB: bytes && Math.round(bytes / 2 ** 20) };
    });
  const failures = valueOf({ what: 'failures' });
  return {
    state: 'known',
    why: null,
    browsers: valueOf({ what: 'screens', protocol: 'vnc' }),
    viewers: valueOf({ what: 'screens', protocol: 'spice' }),
    connectSeconds: valueOf({ what: 'connectSeconds' }),
    failures: failures && Math.round(failures),
    busiest: busiest.toSorted((a, b) => b.processors - a.processors),
  };
}
