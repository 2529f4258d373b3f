// `hastack usage`: reads the ledger on the first database host that answers. Changes nothing and needs no secrets.
import { USAGE_COMMAND, usageHosts } from '../../components/usage/component.ts';
import { lastWords } from '../../engine/apply-batch.ts';
import { HastackError } from '../../model/error.ts';
import { isMetered } from '../../model/telemetry.ts';
import { usageReport } from '../../model/usage.ts';
import type { Ledger, UsageReport, UsageSpan } from '../../model/usage.ts';
import type { RunInput } from '../../run/run.ts';
import { transportTo } from '../../run/transport.ts';

export async function usageFlow(input: RunInput, span: UsageSpan): Promise<UsageReport> {
  if (!isMetered(input.cluster)) {
    throw new HastackError({
      code: 'refused',
      message: `${input.cluster.name} does not record usage`,
      hint: 'Write services: { ceilometer: true } and run `hastack apply`.',
    });
  }
  const failures: Failure[] = [];
  for (const host of usageHosts(input.cluster)) {
    // oxlint-disable-next-line no-await-in-loop
    const answer = await ledgerOn(input, host, span);
    if (!('why' in answer)) return usageReport(answer, span, input.courseNames);
    failures.push(answer);
  }
  throw new HastackError({
    code: failures.some(({ reached }) => reached) ? 'refused' : 'unreachable',
    message: `the usage ledger could not be read: ${failures.map(({ why }) => why).join('; ')}`,
    hint: '`hastack status` shows whether the database runs; `hastack apply` installs the recorder.',
  });
}

interface Failure {
  readonly why: string;
  readonly reached: boolean;
}

async function ledgerOn(input: RunInput, host: string, { from, to }: UsageSpan): Promise<Ledger | Failure> {
  try {
    const session = await transportTo(input).connect(host, input.signal);
    try {
      const result = await session.run({ text: `${USAGE_COMMAND} report ${from} ${to}`, timeout: 120 }, input.signal);
      if (result.code !== 0) return { why: `${host}: ${lastWords(result)}`, reached: true };
      return JSON.parse(result.stdout) as Ledger;
    } finally {
      await session.close();
    }
  } catch (error) {
    input.signal?.throwIfAborted();
    if (error instanceof HastackError) return { why: error.message, reached: false };
    throw error;
  }
}
