// hastack runs show: one earlier run, event by event.
import type { StoredRun } from '../../operations/runs/flow.ts';
import { formatDuration, plural } from '../../lib/text.ts';
import { HastackError } from '../../model/error.ts';
import { plainRenderer } from '../../render/plain.ts';
import { printable, styleFor } from '../../render/style.ts';
import type { JournalLine } from '../../store/journal.ts';
import { command } from '../command.ts';
import type { Call, CliContext, NoFlags } from '../command.ts';
import { localTime, timeOf } from '../local-time.ts';
import { isSpecPath, specArgument } from '../spec-argument.ts';
import { runsDirectory } from './directory.ts';

const LAST = 'last';

const runArgument = {
  parse: (text: string) => text,
  placeholder: 'ID',
  brief: 'A run id, a prefix of one, or `last`',
  default: LAST,
  proposeCompletions: proposeRuns,
} as const;

export const runsShowCommand = command<NoFlags, [string, string]>({
  brief: 'Show what a run did, how long it took and why it failed',
  usage: '[--verbose] [--lab] [ID] [SPEC]',
  description: 'Every event with its time. --verbose also names each change.',
  examples: [
    { command: 'hastack runs show', does: 'the newest run' },
    { command: 'hastack runs show 20261218-20', does: 'the run whose id has this prefix' },
    { command: 'hastack runs show last --json', does: 'with all events, diffs included' },
  ],
  uses: ['lab', 'state'],
  positional: { kind: 'tuple', parameters: [runArgument, specArgument] },
  run: show,
});

async function proposeRuns(this: CliContext, partial: string): Promise<readonly string[]> {
  const { runIds } = await import('../propose.ts');
  return runIds(this, partial);
}

async function show(call: Call<NoFlags>, ...words: readonly [string, string]): Promise<number> {
  const [wanted, spec] = inOrder(words);
  const [{ storedRun, recentRuns }, { listRuns }] = await Promise.all([
    import('../../operations/runs/flow.ts'),
    import('../../store/run-history.ts'),
  ]);
  const runs = await runsDirectory(call, spec);
  const id = wanted === LAST ? recentRuns(runs, 1)[0]?.id : theOne(listRuns(runs), wanted);
  if (id === undefined) throw noRun('there is no run yet', 'runs are kept by the machine that made them');
  const run = storedRun(runs, id);
  const { flags, world, color } = call;
  world.stdout.write(
    flags.json ? `${JSON.stringify(run)}\n` : runText(run, { color, verbose: flags.verbose ?? false }),
  );
  return 0;
}

/** Most commands take the spec first, and here too nobody should have to remember. */
function inOrder([first, second]: readonly [string, string]): readonly [string, string] {
  if (!isSpecPath(first)) return [first, second];
  return [isSpecPath(second) ? LAST : second, first];
}

function theOne(ids: readonly string[], beginning: string): string {
  const found = ids.filter((id) => id.startsWith(beginning));
  const [first] = found;
  if (first !== undefined && found.length === 1) return first;
  if (first === undefined) throw noRun(`there is no run ${beginning}`, '`hastack runs --all` lists them');
  throw noRun(
    `${beginning} is the beginning of ${found.length} runs`,
    `write more of it: ${found.slice(-5).join(', ')}`,
  );
}

function noRun(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}

function runText(run: StoredRun, look: { readonly color: boolean; readonly verbose: boolean }): string {
  const { id, command: name, typed, by, startedAt, result, changed, seconds, reason, damaged } = run;
  const style = styleFor(look.color);
  return [
    `run      ${id}`,
    `command  ${printable(typed === undefined ? name : `hastack ${typed}`)}`,
    `began    ${localTime(startedAt)}${by === undefined ? '' : ` by ${printable(by)}`}`,
    `result   ${result === 'ok' ? style.green(result) : style.red(result)}, ${plural(changed, 'change')} in ${formatDuration(seconds)}`,
    ...(reason === undefined ? [] : [`reason   ${printable(reason)}`]),
    ...(damaged === 0 ? [] : [`${plural(damaged, 'line')} of its journal cannot be read`]),
    '',
    ...run.events.flatMap((event) => eventLines(event, look)),
    '',
  ].join('\n');
}

function eventLines(line: JournalLine, { color, verbose }: { readonly color: boolean; readonly verbose: boolean }) {
  if (line.event === 'run-opened' || line.event === 'run-started') return [];
  let text = '';
  plainRenderer({ write: (part) => void (text += part), style: styleFor(color), verbose })(line);
  return text === '' ? [] : [`${timeOf(line.at)}  ${text.trimEnd().replaceAll('\n', '\n          ')}`];
}
