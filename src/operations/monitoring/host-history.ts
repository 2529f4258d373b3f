// How busy a host was in the last 30 days, as Prometheus has it: shares of its processors, memory and fullest disk, each an
// average over two hours. Changes nothing.
// Manual: https://prometheus.io/docs/prometheus/2.53/querying/api/#range-queries
import { PROMETHEUS_PORT } from '../../components/monitoring/prometheus.ts';
import { sh } from '../../remote/shell.ts';
import type { Transport } from '../../remote/transport.ts';
import { askMonitor, monitorsOf } from './ask-monitoring.ts';
import type { Answer } from './ask-monitoring.ts';
import type { ContextInput } from '../../run/context.ts';

const DAYS = 30;
const STEP = 7200;

export const MEASURED = ['processors', 'memory', 'disk'] as const;

export interface Measured {
  readonly what: (typeof MEASURED)[number];
  /** Seconds since 1970, and the share that was in use then: 0 to 1. */
  readonly points: readonly (readonly [number, number])[];
}

/** `none`: the cluster has no monitoring. */
export type HostHistory = { readonly series: readonly Measured[] } | { readonly why: string } | 'none';

interface Asking {
  readonly context: ContextInput;
  readonly transport: Transport;
  readonly signal?: AbortSignal | undefined;
}

export async function hostHistory(asking: Asking, host: string): Promise<HostHistory> {
  const answer = await askPrometheus(asking, (url) => requestOf(url, host));
  return answer !== 'none' && 'said' in answer ? { series: seriesIn(answer.said) } : answer;
}

/** `request`: arguments of curl for the Prometheus at this URL. */
export async function askPrometheus(
  { context, transport, signal }: Asking,
  request: (url: string) => string,
): Promise<Answer | 'none'> {
  const monitors = monitorsOf(context, PROMETHEUS_PORT);
  if (monitors.length === 0) return 'none';
  const reasons: string[] = [];
  // All have the same. One that is being worked on itself may be away.
  for (const { host: monitor, url } of monitors) {
    // oxlint-disable-next-line no-await-in-loop
    const answer = await askedThere({ transport, signal }, monitor, request(url));
    if ('said' in answer) return answer;
    reasons.push(answer.why);
  }
  return { why: reasons.join('; ') };
}

async function askedThere({ transport, signal }: Omit<Asking, 'context'>, monitor: string, request: string) {
  try {
    const session = await transport.connect(monitor, signal);
    try {
      return await askMonitor(session, request, signal);
    } finally {
      await session.close();
    }
  } catch (error) {
    return { why: error instanceof Error ? error.message : String(error) };
  }
}

/** The time is that of the host that is asked. */
function requestOf(url: string, host: string): string {
  const times = `--data start=$(($(date +%s) - ${DAYS * 86_400})) --data end=$(date +%s) --data step=${STEP}`;
  return `${times} ${sh`--data-urlencode ${`query=${queryOf(host)}`} ${`${url}/api/v1/query_range`}`}`;
}

function queryOf(host: string): string {
  const of = `host="${host}"`;
  const average = (metric: string): string => `avg_over_time(${metric}{${of}}[2h])`;
  const shares: Readonly<Record<Measured['what'], string>> = {
    processors: `1 - avg by (host) (rate(node_cpu_seconds_total{mode="idle",${of}}[2h]))`,
    memory: `1 - max by (host) (${average('node_memory_MemAvailable_bytes')} / ${average('node_memory_MemTotal_bytes')})`,
    disk: `1 - min by (host) (${average('node_filesystem_avail_bytes')} / ${average('node_filesystem_size_bytes')})`,
  };
  return MEASURED.map((what) => `label_replace(${shares[what]}, "what", "${what}", "", "")`).join(' or ');
}

interface Answered {
  readonly data: {
    readonly result: readonly {
      readonly metric: { readonly what: Measured['what'] };
      readonly values: readonly (readonly [number, string])[];
    }[];
  };
}

function seriesIn(text: string): readonly Measured[] {
  const { data } = JSON.parse(text) as Answered;
  return data.result.map(({ metric: { what }, values }) => ({
    what,
    points: values.map(([at, value]) => [at, Math.min(1, Math.max(0, Number(value)))] as const),
  }));
}
