// hastack runs: what was done to the cluster, when, by whom, and how it ended.
import { formatDuration, table } from '../../lib/text.ts';
import type { RunSummary } from '../../operations/runs/flow.ts';
import { printable } from '../../render/style.ts';
import { command, toggle } from '../command.ts';
import type { Call } from '../command.ts';
import { localTime } from '../local-time.ts';
import { specArgument } from '../spec-argument.ts';
import { runsDirectory } from './directory.ts';

interface ListFlags {
  readonly all?: boolean;
}

const MOST = 20;

export const runsListCommand = command<ListFlags, [string]>({
  brief: 'List earlier runs, newest first',
  usage: '[--all] [--lab] [SPEC]',
  description:
    'The newest 20 runs from this machine that changed or used the cluster. Journals are kept for 90 days, at least 100 of them.',
  examples: [
    { command: 'hastack runs', does: 'the newest 20' },
    { command: 'hastack runs show last', does: 'details of the newest run' },
    { command: 'hastack runs --all --json', does: 'every run, for scripts' },
  ],
  uses: ['lab', 'state'],
  flags: { all: toggle('List all stored runs, including read-only runs of early versions') },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: list,
});

async function list(call: Call<ListFlags>, spec: string): Promise<number> {
  const { recentRuns } = await import('../../operations/runs/flow.ts');
  const { flags, world } = call;
  const runs = recentRuns(await runsDirectory(call, spec), flags.all ? Infinity : MOST);
  world.stdout.write(flags.json ? `${JSON.stringify({ runs })}\n` : listText(runs));
  return 0;
}

function listText(runs: readonly RunSummary[]): string {
  if (runs.length === 0) return 'no run yet\n';
  const rows = runs.map(({ id, startedAt, by = '', command: name, result, changed, seconds, reason = '' }) => [
    id,
    localTime(startedAt),
    by,
    name,
    result,
    `${changed} changed`,
    formatDuration(seconds),
    shortened(printable(reason.split('\n', 1)[0] ?? '')),
  ]);
  return `${table(rows)}\n`;
}

function shortened(text: string): string {
  return text.length <= 80 ? text : `${text.slice(0, 79)}…`;
}
