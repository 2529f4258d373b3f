// hastack status: live health of every component, who holds the VIPs, how much redundancy is left.
import type { Status } from '../operations/status/flow.ts';
import type { RunInput } from '../run/run.ts';
import { screenOn } from '../render/screen.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { timeOf } from './local-time.ts';
import { prepareRun } from './run-input.ts';
import { specArgument } from './spec-argument.ts';
import { changeText, statusText, verdict } from './status-text.ts';

interface StatusFlags {
  readonly watch?: boolean;
}

const EVERY_MS = 5000;
const MOST_CHANGES = 8;

export const statusCommand = command<StatusFlags, [string]>({
  brief: 'Show the live health of the cluster',
  usage: '[--watch] [--lab] [--limit HOST,…] [SPEC]',
  description: [
    'Runs the health checks on every host and changes nothing. `hastack doctor` finds the cause of failing',
    'checks.',
    'Exits 1 when anything is unhealthy, 3 when no host could be reached.',
    '--watch keeps running through an outage and prints each change; Ctrl-C ends it with exit code 0.',
  ].join('\n'),
  examples: [
    { command: 'hastack status', does: 'the real hosts of ./cluster.yaml' },
    { command: 'hastack status --lab --watch', does: 'the twins, continuously until Ctrl-C' },
    { command: 'hastack status --watch >>outage.log', does: 'a line for every change' },
    { command: 'hastack status --watch --json', does: 'a JSON object per line, at least every five seconds' },
  ],
  uses: ['lab', 'state', 'limit'],
  flags: { watch: toggle('Check every five seconds until interrupted') },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: showStatus,
});

async function showStatus(call: Call<StatusFlags>, spec: string): Promise<number> {
  const prepared = await prepareRun(call, { spec, command: 'status', emit: () => undefined });
  if ('entered' in prepared) return prepared.entered;
  // It only looks: nothing has to be put in order when it is interrupted.
  call.world.endAtOnce(call.flags.watch ? 0 : undefined);
  return call.flags.watch ? follow(call, prepared.input) : showOnce(call, prepared.input);
}

async function showOnce({ world, flags }: Call<StatusFlags>, input: RunInput): Promise<number> {
  const { watchStatus } = await import('../operations/status/flow.ts');
  const { stdout } = world;
  const screen = stdout.isTTY && !flags.json ? screenOn(stdout) : undefined;
  let status: Status | undefined;
  try {
    for await (status of watchStatus(input)) screen?.show(statusText(status));
  } finally {
    screen?.clear();
  }
  if (status === undefined) throw new Error('no state of the cluster');
  stdout.write(flags.json ? `${JSON.stringify(status)}\n` : statusText(status));
  return status.healthy ? 0 : 1;
}

/** Until it is interrupted, or nobody reads it any more. */
async function follow({ world, flags }: Call<StatusFlags>, input: RunInput): Promise<number> {
  const [{ watchStatus }, { statusChanges }] = await Promise.all([
    import('../operations/status/flow.ts'),
    import('../operations/status/status-changes.ts'),
  ]);
  const { stdout } = world;
  const changesSince = statusChanges();
  const show = flags.json ? undefined : stdout.isTTY ? onScreen(stdout) : inLines(stdout);
  for await (const status of watchStatus(input, EVERY_MS)) {
    const changes = changesSince(status);
    if (show === undefined) stdout.write(`${JSON.stringify({ ...status, changes })}\n`);
    else
      show(
        status,
        changes.map((change) => `${timeOf(status.at)}  ${changeText(change, input.cluster.name)}`),
      );
    if (stdout.gone) break;
  }
  return 0;
}

type Show = (status: Status, changes: readonly string[]) => void;

/** The state of now, below the last changes. */
function onScreen(stdout: Call<object>['world']['stdout']): Show {
  const screen = screenOn(stdout);
  const latest: string[] = [];
  return (status, changes) => {
    latest.push(...changes);
    latest.splice(0, latest.length - MOST_CHANGES);
    screen.show([`${timeOf(status.at)}  ${verdict(status)}`, ...latest, '', statusText(status)].join('\n'));
  };
}

/** The first state whole, then only what changes. */
function inLines(stdout: Call<object>['world']['stdout']): Show {
  let begun = false;
  return (status, changes) => {
    if (!begun && status.asking.length === 0) {
      begun = true;
      stdout.write(`${timeOf(status.at)}\n${statusText(status)}`);
    } else for (const line of changes) stdout.write(`${line}\n`);
  };
}
