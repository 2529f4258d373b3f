// hastack lab loss: loses packets of a twin on one network, at random, in both directions.
import { command } from '../command.ts';
import { healAfterFlag, hostArgument, networkArgument, openTwins, report, specFlag } from './twins.ts';
import type { HealAfterFlag, SpecFlag } from './twins.ts';

/** More is a network that is cut: TCP gives up by then. */
const MOST_MS = 60_000;

interface LossFlags extends SpecFlag, HealAfterFlag {
  readonly delay?: number;
  readonly jitter?: number;
}

export const labLossCommand = command<LossFlags, [string, string, number]>({
  brief: 'Add packet loss or latency to a network of a twin',
  usage: '[--delay MS] [--jitter MS] [--for SECONDS] [--spec SPEC] HOST NETWORK PERCENT',
  description: [
    'Drops packets at random, in both directions, until `hastack lab heal`. The delay applies to each direction, so',
    'the round-trip time grows by twice as much.',
  ].join('\n'),
  examples: [
    { command: 'hastack lab loss ctl1 data 5', does: 'every twentieth packet' },
    { command: 'hastack lab loss ctl1 data 0 --delay 50 --jitter 10', does: 'none, but each comes 40 to 60 ms late' },
  ],
  uses: ['state'],
  flags: {
    spec: specFlag,
    for: healAfterFlag,
    delay: {
      kind: 'parsed',
      parse: parseDelay,
      optional: true,
      placeholder: 'MS',
      brief: 'One-way delay in milliseconds',
    },
    jitter: {
      kind: 'parsed',
      parse: parseDelay,
      optional: true,
      placeholder: 'MS',
      brief: 'Variation of the delay in milliseconds',
    },
  },
  positional: {
    kind: 'tuple',
    parameters: [
      hostArgument,
      networkArgument,
      { parse: parsePercent, placeholder: 'PERCENT', brief: 'Above 0, at most 100; 0 only with --delay' },
    ],
  },
  async run(call, ...[host, network, percent]) {
    const { loss } = await import('../../lab/faults.ts');
    const { lab } = await openTwins(call, call.flags.spec);
    const { for: healAfter, delay, jitter } = call.flags;
    const late = { ...(delay === undefined ? {} : { delay }), ...(jitter === undefined ? {} : { jitter }) };
    const fault = await loss(lab, { host, network, percent, ...late }, healAfter === undefined ? {} : { healAfter });
    const lateness = delay === undefined ? '' : `, the rest comes ${delay} ms late`;
    report(call, { fault }, `${host} loses ${percent} % on ${network}${lateness} (fault ${fault})`);
  },
});

function parsePercent(text: string): number {
  const percent = Number(text.replace(/%$/, ''));
  if (!(percent >= 0 && percent <= 100) || text === '') throw new Error('is not a percentage from 0 to 100');
  return percent;
}

function parseDelay(text: string): number {
  const milliseconds = Number(text.replace(/ms$/, ''));
  if (!(milliseconds > 0 && milliseconds <= MOST_MS)) throw new Error('is not a number of milliseconds above 0');
  return milliseconds;
}
