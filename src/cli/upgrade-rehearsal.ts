// hastack upgrade --rehearse: brings twins up, runs itself with --lab in them, and takes them down.
import { join } from 'node:path';
import { rehearseFlow } from '../operations/rehearse/flow.ts';
import { rehearseUpgrade } from '../operations/upgrade/rehearse.ts';
import { openBackup } from '../store/backup-directory.ts';
import { keepRehearsal, lastRehearsal } from '../store/upgrade-rehearsal.ts';
import type { Rehearsal } from '../store/upgrade-rehearsal.ts';
import type { Call } from './command.ts';
import { eventOutput } from './event-output.ts';
import { imageFor } from './guest-image.ts';
import { identityText } from './identity-text.ts';
import { openTwins } from './lab/twins.ts';
import { imageContents } from './lab/up.ts';
import { prepareRun } from './run-input.ts';
import { stateDirectory } from './state-directory.ts';
import { asOneRun, reportText } from './upgrade-text.ts';
import type { UpgradeFlags } from './upgrade.ts';

export async function rehearse(call: Call<UpgradeFlags>, spec: string, from: string): Promise<number> {
  return call.flags.lab ? onRunningTwins(call, spec, from) : onNewTwins(call, spec);
}

async function onNewTwins(call: Call<UpgradeFlags>, spec: string): Promise<number> {
  const { flags, world, argv } = call;
  const { cluster, options } = await openTwins(call, spec, 'rehearse');
  const { realState } = await realCloud(call, spec, cluster.name);
  const earlier = lastRehearsal(realState)?.at;
  const output = await eventOutput(call);
  const emit = asOneRun(output.emit, flags);
  const { exitCode } = await rehearseFlow({
    lab: {
      ...options,
      ...(await imageContents(cluster)),
      onProgress: ({ stage, host, message }) =>
        output.emit({ event: 'note', message: `${stage}: ${message}`, ...(host && { host }) }),
    },
    // The last line is the rehearsal's result, not an event.
    emit: (event) => ('event' in event ? emit(event) : undefined),
    inside: [...world.program.slice(1), ...argv, '--lab', ...(flags.json ? [] : ['--json'])],
    keep: flags.keep ?? false,
    ...(options.signal && { signal: options.signal }),
  }).finally(() => output.close());
  const rehearsal = lastRehearsal(realState);
  if (rehearsal !== undefined && rehearsal.at !== earlier) report(call, rehearsal);
  return exitCode;
}

async function onRunningTwins(call: Call<UpgradeFlags>, spec: string, from: string): Promise<number> {
  const { flags, world } = call;
  const output = await eventOutput(call);
  try {
    const prepared = await prepareRun(call, { spec, command: 'upgrade', emit: asOneRun(output.emit, flags) });
    if ('entered' in prepared) return prepared.entered;
    const input = { ...prepared.input, cluster: { ...prepared.input.cluster, release: flags.to } };
    const { realState, real } = await realCloud(call, spec, input.cluster.name);
    const ownBackup = async () => ({
      to: join(input.stateRoot, 'backups'),
      identity: await world.files.read(join(input.stateRoot, 'identity.txt')),
      version: await world.version(),
    });
    const rehearsal = await rehearseUpgrade(input, { from, real, ownBackup, image: await imageFor({}, input) });
    keepRehearsal(realState, rehearsal);
    output.close();
    report(call, rehearsal);
    return rehearsal.failure === undefined ? 0 : 1;
  } finally {
    output.close();
  }
}

/** Rejects without a backup or its identity, before any twin is booted. */
async function realCloud(call: Call<UpgradeFlags>, spec: string, cluster: string) {
  const realState = stateDirectory({ spec, cluster, state: call.flags.state });
  const { path } = openBackup(call.flags.backups ?? join(realState, 'backups'), cluster);
  return { realState, real: { backup: path, identity: await identityText(call, realState) } };
}

function report({ flags, world }: Call<UpgradeFlags>, rehearsal: Rehearsal): void {
  const verdict = rehearsal.failure === undefined ? `passed, with ${rehearsal.backup}` : `failed: ${rehearsal.failure}`;
  world.stdout.write(
    flags.json ? `${JSON.stringify(rehearsal)}\n` : `${reportText(rehearsal)}the rehearsal ${verdict}\n`,
  );
}
