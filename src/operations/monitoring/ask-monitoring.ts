// Prometheus and Alertmanager listen inside of the cluster only: they are asked on a host that runs them, over its session.
import { authority } from '../../components/monitoring/prometheus.ts';
import { lastWords } from '../../engine/apply-batch.ts';
import { HastackError } from '../../model/error.ts';
import { raw, sh } from '../../remote/shell.ts';
import type { Session } from '../../remote/transport.ts';
import { clusterContext } from '../../run/context.ts';
import type { ContextInput } from '../../run/context.ts';

export interface Monitor {
  readonly host: string;
  /** `http://10.0.0.11:9093` */
  readonly url: string;
}

/** None: the cluster has no monitoring. */
export function monitorsOf(context: ContextInput, port: number): readonly Monitor[] {
  const ctx = clusterContext(context);
  return ctx
    .members('monitoring')
    .map(({ name }) => ({ host: name, url: `http://${authority(ctx.addressOf(name, 'internal'), port)}` }));
}

/** With the time there, in milliseconds: ours may be another. */
export type Answer = { readonly now: number; readonly said: string } | { readonly why: string };

/** `request`: arguments of curl, quoted. Manual: curl(1) */
export async function askMonitor(session: Session, request: string, signal?: AbortSignal): Promise<Answer> {
  const text = sh`date +%s && curl --silent --show-error --fail --noproxy '*' --max-time 10 ${raw(request)}`;
  try {
    const result = await session.run({ text, timeout: 20 }, signal);
    if (result.code !== 0) return { why: `${session.host}: ${lastWords(result)}` };
    const end = result.stdout.indexOf('\n');
    return { now: Number(result.stdout.slice(0, end)) * 1000, said: result.stdout.slice(end + 1) };
  } catch (error) {
    if (error instanceof HastackError) return { why: error.message };
    throw error;
  }
}
