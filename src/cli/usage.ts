// hastack usage: allocated vCPU, memory, disk and volume hours by project and course.
import { HastackError } from '../model/error.ts';
import type { UsageSpan } from '../model/usage.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { word } from './guest-image.ts';
import { prepareRun } from './run-input.ts';
import { specArgument } from './spec-argument.ts';

interface UsageFlags {
  readonly from?: string;
  readonly to?: string;
  readonly csv?: boolean;
}

export const usageCommand = command<UsageFlags, [string]>({
  brief: 'Report vCPU, memory and disk hours by project and course',
  usage: '[--from DAY] [--to DAY] [--csv] [--lab] [SPEC]',
  description: [
    'Counts what was allocated, from creation to deletion; stopped instances count, shelved ones do not.',
    'A day is in UTC, and --to includes its day. For another time zone give moments: 2027-03-01T00:00+09:00.',
    'Gaps in the records are stated, with --csv on standard error. Needs `services: { ceilometer: true }`.',
  ].join('\n'),
  examples: [
    { command: 'hastack usage', does: 'this month so far' },
    { command: 'hastack usage --from 2027-03-01 --to 2027-06-30 --csv >spring.csv', does: 'a row for each project' },
    { command: 'hastack usage --json', does: 'also the sums of each day' },
  ],
  uses: ['lab', 'state'],
  flags: {
    from: word('DAY', 'The first day; the first of the last month of the report unless given'),
    to: word('DAY', 'The last day; today unless given'),
    csv: toggle('Print the projects as CSV'),
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: showUsage,
});

async function showUsage(call: Call<UsageFlags>, spec: string): Promise<number> {
  const { flags, world } = call;
  if (flags.csv && flags.json) throw mistake('--csv and --json exclude each other', 'Give one of them.');
  const span = spanOf(flags, world.clock.now());
  const prepared = await prepareRun(call, { spec, command: 'usage', emit: () => undefined, withoutFiles: true });
  if ('entered' in prepared) return prepared.entered;
  const [{ usageFlow }, { gapsText, usageCsv, usageText }] = await Promise.all([
    import('../operations/usage/flow.ts'),
    import('../render/usage.ts'),
  ]);
  const report = await usageFlow(prepared.input, span);
  if (flags.csv) world.stderr.write(gapsText(report));
  world.stdout.write(flags.json ? `${JSON.stringify(report)}\n` : (flags.csv ? usageCsv : usageText)(report));
  return 0;
}

const DAY = 86_400;
const MOMENT = /^(\d{4}-\d\d-\d\d)(T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d))?$/;

export function spanOf(flags: Pick<UsageFlags, 'from' | 'to'>, nowMs: number): UsageSpan {
  const to = flags.to === undefined ? Math.ceil(nowMs / 1000) : secondsOf('to', flags.to);
  const from = secondsOf('from', flags.from ?? `${new Date((to - 1) * 1000).toISOString().slice(0, 7)}-01`);
  if (from >= to) throw mistake(`--from ${flags.from} is not before ${flags.to ?? 'now'}`, 'Give an earlier day.');
  return { from, to };
}

function secondsOf(flag: 'from' | 'to', text: string): number {
  const [, day = '', time] = MOMENT.exec(text) ?? [];
  const ms = Date.parse(text);
  // Date.parse takes 30 February for a day in March.
  if (day === '' || Number.isNaN(ms) || new Date(day).toISOString().slice(0, 10) !== day)
    throw mistake(
      `--${flag} \`${text}\` is not a day`,
      'Write 2027-03-01, or a moment with its zone: 2027-03-01T08:00+09:00.',
    );
  return Math.floor(ms / 1000) + (flag === 'to' && time === undefined ? DAY : 0);
}

function mistake(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}
