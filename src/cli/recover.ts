// hastack recover: brings a broken cluster back from what its hosts hold.
import { HastackError } from '../model/error.ts';
import type { Proposal } from '../operations/recover/engine.ts';
import type { RecoverReport } from '../operations/recover/report.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import type { Question } from './confirm-plan.ts';
import { askingOutput } from './asking-output.ts';
import { prepareRun } from './run-input.ts';
import { specArgument } from './spec-argument.ts';

interface RecoverFlags {
  readonly dryRun?: boolean;
  readonly without?: readonly string[];
}

const withoutFlag = {
  kind: 'parsed',
  parse: (text: string) => text,
  variadic: ',',
  optional: true,
  placeholder: 'HOST',
  brief: 'Recover without this host, which must be powered off; data that only it has may be lost',
} as const;

export const recoverCommand = command<RecoverFlags, [string]>({
  brief: 'Recover the cluster after lost quorum, a power cut or failed services',
  usage: '[--dry-run] [--without HOST]... [--yes] [--lab] [SPEC]',
  description: [
    'Inspects every host, shows its findings and its plan, and asks. Each step is verified. Galera comes first: when',
    'no primary component exists and every member of the last one was read, the member with the highest seqno',
    'bootstraps the cluster. RabbitMQ, VIPs, OVN, Ceph, failed units and hung services follow. A healthy cluster is',
    'not changed.',
    'The data of diverged members is moved aside, not deleted. If the command is interrupted, run it again to resume.',
    'Exits 0 when the cluster is healthy, 1 when it refused or problems remain.',
  ].join('\n'),
  examples: [
    { command: 'hastack recover --dry-run', does: 'what happened, and what would be done' },
    { command: 'hastack recover', does: 'repairs the real hosts of ./cluster.yaml, after confirmation' },
    { command: 'hastack recover --without ctl3', does: 'ctl3 is lost: recovers from the data of the other hosts' },
  ],
  uses: ['lab', 'state', 'yes'],
  flags: { dryRun: toggle('Show the findings and the plan without changing anything'), without: withoutFlag },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: recover,
});

async function recover(call: Call<RecoverFlags>, spec: string): Promise<number> {
  const { flags, world } = call;
  const output = await askingOutput(call);
  try {
    const prepared = await prepareRun(call, {
      spec,
      command: 'recover',
      // With --json there is one document, at the end.
      emit: flags.json ? () => undefined : output.emit,
    });
    if ('entered' in prepared) return prepared.entered;
    const { recoverFlow } = await import('../operations/recover/flow.ts');
    const report = await recoverFlow(prepared.input, {
      without: flags.without ?? [],
      dryRun: flags.dryRun ?? false,
      confirm: flags.yes || flags.lab ? 'agreed' : confirmRecovery(call, output.question),
    });
    output.close();
    world.stdout.write(flags.json ? `${JSON.stringify(report)}\n` : recoverText(report));
    return report.state === 'nothing-to-do' || report.state === 'repaired' ? 0 : 1;
  } finally {
    output.close();
  }
}

/** Nobody recovers a cluster by accident: in scripts it needs --yes. */
function confirmRecovery(
  { flags, world }: Pick<Call<object>, 'flags' | 'world'>,
  question: Question,
): (proposal: Proposal) => Promise<void> {
  return async (proposal) => {
    if (!world.interactive || flags.json) {
      throw refused(`${proposal.steps.length} steps would run`, 'review them with --dry-run, then add --yes');
    }
    const yes = await question.around(async () => {
      world.stdout.write(proposalText(proposal));
      return question.ask('Do this?');
    });
    if (!yes) throw refused('nothing was changed', 'run it again when you are ready');
  };
}

function proposalText({ steps, warnings }: Proposal): string {
  const lines = [
    ...steps.map(({ host, does }, index) => `${index + 1}. ${host}: ${does}`),
    ...steps.flatMap(({ destroys }) => (destroys === undefined ? [] : [`! ${destroys}`])),
    ...warnings.map((warning) => `! ${warning}`),
  ];
  return `${lines.join('\n')}\n`;
}

function recoverText({ state, steps, left }: RecoverReport): string {
  const failed = steps.filter(({ ok }) => ok === false);
  return [
    ...failed.map(({ host, does, detail }) => `failed: ${host}: ${does}: ${detail ?? ''}`),
    ...left.map((line) => `left: ${line}`),
    STATE_TEXT[state],
    '',
  ].join('\n');
}

const STATE_TEXT: Readonly<Record<RecoverReport['state'], string>> = {
  'nothing-to-do': 'nothing to do: all is healthy',
  repaired: 'repaired: all is healthy',
  refused: 'refused: nothing was changed',
  left: 'problems remain',
};

function refused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message, hint });
}
