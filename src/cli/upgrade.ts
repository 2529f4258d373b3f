// hastack upgrade: to the next OpenStack release, its rehearsal on twins, and the way back.
import { join } from 'node:path';
import { listed } from '../lib/text.ts';
import { HastackError } from '../model/error.ts';
import { RELEASES, releaseName, releaseNamed } from '../model/release.ts';
import type { RunInput } from '../run/run.ts';
import { askingOutput } from './asking-output.ts';
import type { AskingOutput } from './asking-output.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { identityText } from './identity-text.ts';
import { prepareRun } from './run-input.ts';
import { specArgument } from './spec-argument.ts';
import { stateDirectory } from './state-directory.ts';

export interface UpgradeFlags {
  readonly to: string;
  readonly rehearse?: boolean;
  readonly keep?: boolean;
  readonly dryRun?: boolean;
  readonly skipRehearsal?: boolean;
  readonly backups?: string;
  readonly identity?: string;
  readonly acceptDifferences?: boolean;
}

function path(placeholder: string, brief: string) {
  return { kind: 'parsed', parse: (text: string) => text, optional: true, placeholder, brief } as const;
}

export const upgradeCommand = command<UpgradeFlags, [string]>({
  brief: 'Upgrade OpenStack to its next release (preview)',
  usage: '--to RELEASE [--rehearse [--keep] | --dry-run] [--skip-rehearsal] [--backups DIR] [--yes] [--lab] [SPEC]',
  description: [
    'Checks the cloud, downloads the packages, takes a verified backup, and upgrades one host at a time, controllers first.',
    'Instances keep running. The spec must name the new release. Run it again to resume.',
    '--rehearse upgrades twins, and migrates the databases of the latest backup there. The upgrade requires that.',
    'With the old release, it takes an unfinished upgrade back.',
  ].join('\n'),
  examples: [
    { command: 'hastack upgrade --to 2026.1 --rehearse', does: 'on twins, with a copy of the real databases' },
    { command: 'hastack upgrade --to 2026.1 --dry-run', does: 'checks, downloads and shows the plan' },
    { command: 'hastack upgrade --to 2026.1', does: 'asks, and upgrades the real servers' },
    { command: 'hastack upgrade --to 2025.1', does: 'the way back, with the databases of before the upgrade' },
  ],
  uses: ['lab', 'state', 'yes'],
  flags: {
    to: { kind: 'parsed', parse: parseRelease, placeholder: 'RELEASE', brief: 'Its name or version' },
    rehearse: toggle('On twins; with --lab, on those that are up'),
    keep: toggle('With --rehearse: leave the twins running'),
    dryRun: toggle('Only check, download and show the plan'),
    skipRehearsal: toggle('Upgrade without a passed rehearsal'),
    backups: path('DIR', 'Backups of the control plane; `backups` in the state directory unless given'),
    identity: path('FILE', 'age identity to decrypt them; that of the state directory unless given'),
    acceptDifferences: toggle('On the way back: restore although instances or volumes have changed'),
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: async (call, spec) => upgrade(call, spec).catch(withOwnFlag),
});

/** The errors about backups name the flag of `restore`. */
function withOwnFlag(error: unknown): never {
  if (!(error instanceof HastackError) || !error.hint.includes('--from DIR')) throw error;
  const { code, message, hint } = error;
  throw new HastackError({ code, message, hint: hint.replace('--from DIR', '--backups DIR'), cause: error });
}

function parseRelease(text: string): string {
  if (Object.hasOwn(RELEASES, releaseName(text))) return releaseName(text);
  throw new Error(
    `is none of ${listed(
      Object.values(RELEASES).map(({ version }) => version),
      'or',
    )}`,
  );
}

async function upgrade(call: Call<UpgradeFlags>, spec: string): Promise<number> {
  const { flags } = call;
  const { from } = releaseNamed(flags.to);
  refuseUnusedFlags(flags, from);
  if (flags.rehearse === true && from !== undefined)
    return (await import('./upgrade-rehearsal.ts')).rehearse(call, spec, from);
  const output = await askingOutput(call);
  try {
    const { asOneRun } = await import('./upgrade-text.ts');
    const prepared = await prepareRun(call, { spec, command: 'upgrade', emit: asOneRun(output.emit, flags) });
    if ('entered' in prepared) return prepared.entered;
    const { input } = prepared;
    if (input.cluster.release !== flags.to) {
      const preview = releaseNamed(flags.to).preview === true ? ' and `preview: true`' : '';
      throw usage(
        `the spec has the release ${input.cluster.release}`,
        `first write \`release: ${flags.to}\`${preview} there`,
      );
    }
    const [document, text] =
      from === undefined ? await back(call, input, output) : await forward(call, { input, output, spec, from });
    output.close();
    call.world.stdout.write(flags.json ? `${JSON.stringify(document)}\n` : text);
    return 0;
  } finally {
    output.close();
  }
}

function refuseUnusedFlags(flags: UpgradeFlags, from: string | undefined): void {
  const used =
    from === undefined
      ? ['acceptDifferences']
      : flags.rehearse === true
        ? ['rehearse', 'keep']
        : ['dryRun', 'skipRehearsal'];
  const unused = (['rehearse', 'keep', 'dryRun', 'skipRehearsal', 'acceptDifferences'] as const).find(
    (name) => flags[name] === true && !used.includes(name),
  );
  const typed = unused?.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`);
  if (typed !== undefined) throw usage(`--${typed} has no effect here`, 'see `hastack upgrade --help`');
}

type Outcome = readonly [document: object, text: string];

interface Forward {
  readonly input: RunInput;
  readonly output: AskingOutput;
  readonly spec: string;
  readonly from: string;
}

async function forward(call: Call<UpgradeFlags>, { input, output, spec, from }: Forward): Promise<Outcome> {
  const { flags, world } = call;
  const { upgradeFlow } = await import('../operations/upgrade/flow.ts');
  const { lastRehearsal } = await import('../store/upgrade-rehearsal.ts');
  const { planText, reportText } = await import('./upgrade-text.ts');
  const { dryRun = false, backups: to = join(input.stateRoot, 'backups') } = flags;
  const realState = stateDirectory({ spec, cluster: input.cluster.name, state: flags.state });
  const result = await upgradeFlow(input, {
    from,
    backup: { to, identity: await identityText(call, input.stateRoot), version: await world.version() },
    rehearsal: flags.skipRehearsal === true ? 'waived' : lastRehearsal(realState),
    dryRun,
    confirm: async (plan) => agreed(call, output, planText(plan)),
  });
  return [result, dryRun ? planText(result) : `${reportText(result)}upgraded to ${releaseNamed(flags.to).version}\n`];
}

async function back(call: Call<UpgradeFlags>, input: RunInput, output: AskingOutput): Promise<Outcome> {
  const { flags } = call;
  const [{ wayBackFlow }, { planText }] = await Promise.all([
    import('../operations/upgrade/way-back.ts'),
    import('./restore.ts'),
  ]);
  const backup = await wayBackFlow(input, {
    abandoned: Object.keys(RELEASES).find((name) => RELEASES[name]?.from === flags.to) ?? '',
    backups: flags.backups,
    identity: await identityText(call, input.stateRoot),
    acceptDifferences: flags.acceptDifferences ?? false,
    agree: async (plan) =>
      agreed(
        call,
        output,
        `The APIs stop, and the hosts get Debian's packages again. Then this is restored:\n${planText(plan)}`,
      ),
  });
  return [{ to: flags.to, backup }, `back at ${releaseNamed(flags.to).version}, with the databases of ${backup}\n`];
}

async function agreed({ flags, world }: Call<UpgradeFlags>, { question }: AskingOutput, text: string): Promise<void> {
  if (flags.yes) return;
  const refused = (message: string): HastackError =>
    new HastackError({ code: 'refused', message, hint: 'to proceed, add --yes' });
  if (!world.interactive || flags.json) throw refused(text.trimEnd());
  const yes = await question.around(async () => {
    world.stdout.write(text);
    return question.ask('Do this?');
  });
  if (!yes) throw refused('nothing was changed');
}

function usage(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}
