// hastack host remove: drains a host and takes it out of the cluster.
import type { HostRemoval, RemoveOptions } from '../../operations/remove/flow.ts';
import { plural } from '../../lib/text.ts';
import { HastackError, exitCodeOf, formatPosition } from '../../model/error.ts';
import type { Emit } from '../../model/event.ts';
import type { RunInput } from '../../run/run.ts';
import { askingOutput } from '../asking-output.ts';
import { loadChecked } from '../checked-spec.ts';
import { command, toggle } from '../command.ts';
import type { Call } from '../command.ts';
import { planText } from '../confirm-plan.ts';
import type { Question } from '../confirm-plan.ts';
import { hostArgument, twinCluster } from '../lab/twins.ts';
import { prepareRun } from '../run-input.ts';
import { isSpecPath, specArgument } from '../spec-argument.ts';
import { withSpecFiles } from '../spec-files.ts';

interface RemoveFlags {
  readonly isOff?: boolean;
}

export const hostRemoveCommand = command<RemoveFlags, [string, string]>({
  brief: 'Drain a host and take it out of the cluster permanently',
  usage: '[--is-off] [--yes] [--lab] HOST [SPEC]',
  description: [
    'Run it while the spec still names the host, and delete the host from the spec afterwards. The command shows its',
    'plan and asks. It migrates the instances, drains Ceph and Swift, stops the services, leaves each quorum, deletes',
    'the service records and deploys the smaller cluster. It refuses when data or a quorum would be lost. No disk is',
    'erased. If it is interrupted, run it again to resume.',
  ].join('\n'),
  examples: [
    { command: 'hastack host remove cmp2', does: 'cmp2 runs, and is drained first' },
    { command: 'hastack host remove --is-off ctl5', does: 'ctl5 is dead and will not be replaced' },
  ],
  uses: ['lab', 'state', 'yes'],
  flags: { isOff: toggle('Confirm that the host is powered off and will stay off') },
  positional: { kind: 'tuple', parameters: [hostArgument, specArgument] },
  run: removeHost,
});

async function removeHost(call: Call<RemoveFlags>, ...words: readonly [string, string]): Promise<number> {
  const [host, spec] = isSpecPath(words[0]) && !isSpecPath(words[1]) ? [words[1], words[0]] : words;
  const output = await askingOutput(call);
  try {
    const prepared = await prepareRun(call, { spec, command: 'host remove', emit: output.emit });
    if ('entered' in prepared) return prepared.entered;
    const { removeHostFlow } = await import('../../operations/remove/flow.ts');
    const { after, places } = await smallerSpec(call, prepared.input, { host, spec });
    const confirm = confirmHostRemoval(call, output);
    const { error } = await removeHostFlow(prepared.input, { host, after, isOff: call.flags.isOff ?? false, confirm });
    if (error !== undefined) return exitCodeOf(error);
    output.close();
    const power = call.flags.isOff ? 'Keep it off' : 'Power it off';
    const next = `${host} is removed. ${power}, and delete it from the spec:\n${places.map((each) => `  ${each}\n`).join('')}`;
    if (!call.flags.json) call.world.stdout.write(next);
    return 0;
  } finally {
    output.close();
  }
}

/** As `apply` will read it once the user has deleted the host, and where that has to be done. */
async function smallerSpec(
  { flags, world }: Call<RemoveFlags>,
  input: RunInput,
  { host, spec }: { readonly host: string; readonly spec: string },
): Promise<Pick<RemoveOptions, 'after'> & { readonly places: readonly string[] }> {
  const [{ withoutHost }, { requireHost }] = await Promise.all([
    import('../../spec/without-host.ts'),
    import('../../operations/recover/flow.ts'),
  ]);
  requireHost(input, host, `host remove ${host}`);
  const { text, paths } = withoutHost(input.specText ?? '', host);
  const { cluster, findings } = await loadChecked(spec, undefined, text);
  const critical = findings.filter(({ severity }) => severity === 'critical');
  if (cluster === undefined || critical.length > 0) {
    const lines = critical.map(({ message, remediation }) => `  ${message} ${remediation}`);
    throw refused([`without ${host}, apply would refuse the spec:`, ...lines].join('\n'), 'nothing was changed');
  }
  const files = await withSpecFiles(flags.lab ? await twinCluster(cluster, input.cluster.hosts) : cluster, world);
  const places = paths.map(
    (path) => `${formatPosition(input.positionOf?.(path) ?? { file: spec })}  ${path.join('.')}`,
  );
  return { after: { cluster: files.cluster, specText: text }, places };
}

export function confirmHostRemoval(
  { flags, world, color }: Pick<Call<RemoveFlags>, 'flags' | 'world' | 'color'>,
  { question, emit }: { readonly question: Question; readonly emit: Emit },
): (removal: HostRemoval) => Promise<void> {
  return async (removal) => {
    const { host, plan } = removal;
    const lines = removalLines(removal);
    if (flags.yes || flags.lab || !world.interactive || flags.json) {
      for (const message of lines) emit({ event: 'note', message });
      if (flags.yes || flags.lab) return;
      throw refused(`${host} would be removed`, 'to proceed, add --yes');
    }
    const yes = await question.around(async () => {
      world.stdout.write(`${lines.join('\n')}\nThen the other hosts are changed:\n${await planText(plan, color)}`);
      return question.ask(`Remove ${host} from the cluster, permanently?`);
    });
    if (!yes) throw refused('nothing was changed', 'run it again when you are ready');
  };
}

function removalLines({ host, instances, hasRecords, leavers }: HostRemoval): readonly string[] {
  const tasks = leavers.flatMap((leaver) => leaver.tasks.map((task) => ({ ...task, host: leaver.host })));
  const stage = (name: string) =>
    tasks.filter((task) => task.stage === name).map((task) => `${task.host}: ${task.does}`);
  const others = leavers.filter((leaver) => leaver.host !== host);
  const destroyed = [
    ...tasks.flatMap(({ destroys }) => destroys ?? []),
    ...(hasRecords
      ? [`Nova's services and Neutron's agents on ${host}, with its places in aggregates and Placement`]
      : []),
  ];
  return [
    ...(instances.length === 0 ? [] : [`${host}: migrate its ${plural(instances.length, 'instance')}`]),
    ...stage('drain'),
    `${host}: stop and disable all services`,
    ...others.map((leaver) => `${leaver.host} stays, but stops ${leaver.component}`),
    ...stage('leave'),
    ...stage('last'),
    ...destroyed.map((what) => `! deletes ${what}`),
    ...leavers.flatMap(({ warning }) => (warning === undefined ? [] : [`! ${warning}`])),
  ];
}

function refused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message, hint });
}
