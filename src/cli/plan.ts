// hastack plan: what apply would change, per host. Reads hosts, changes nothing, takes no lock.
import type { PlanResult } from '../operations/apply/plan.ts';
import { cloudDocument, cloudText, plannedCloud } from './planned-cloud.ts';
import { osCloudFlag } from './other-cloud.ts';
import type { OsCloudFlag } from './other-cloud.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { prepareRun } from './run-input.ts';
import { specArgument } from './spec-argument.ts';

interface PlanFlags extends OsCloudFlag {
  readonly cloud?: boolean;
  readonly out?: string;
  readonly detailedExitcode?: boolean;
}

export const planCommand = command<PlanFlags, [string]>({
  brief: 'Show what apply would change',
  usage: '[--cloud [--os-cloud NAME]] [--out FILE] [--detailed-exitcode] [--lab] [--limit HOST,…] [SPEC]',
  description: [
    'Compares the hosts with the spec and lists every change with its reason, diff and the interruption to expect.',
    'Secrets are masked. Exits 1 when a host could not be read or a step is refused.',
    'Also compares the OpenStack resources (`cloud:` of the spec); --cloud shows only those, and also takes a',
    'stand-alone file for a cloud deployed by another tool.',
    '--limit shows these hosts only, and what `apply --limit` would do: nothing that is done once for the whole cluster.',
  ].join('\n'),
  examples: [
    { command: 'hastack plan', does: 'against the real hosts' },
    { command: 'hastack plan --lab', does: 'against the twins' },
    { command: 'hastack plan --cloud physics.yaml --os-cloud campus', does: 'projects and networks of any cloud' },
    { command: 'hastack plan --out change.plan', does: 'saves it for `hastack apply cluster.yaml change.plan`' },
  ],
  uses: ['lab', 'state', 'limit'],
  flags: {
    cloud: toggle('Only the OpenStack resources under `cloud:`'),
    osCloud: osCloudFlag,
    out: {
      kind: 'parsed',
      parse: (text: string) => text,
      optional: true,
      placeholder: 'FILE',
      brief: 'Save the plan to this file',
    },
    detailedExitcode: toggle('Exit 0: nothing to change, 2: changes, 1: error'),
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: showPlan,
});

async function showPlan(call: Call<PlanFlags>, spec: string): Promise<number> {
  if (call.flags.cloud) return showCloud(call, spec);
  const prepared = await prepareRun(call, { spec, command: 'plan', emit: () => undefined });
  if ('entered' in prepared) return prepared.entered;
  const [{ planFlow }, { renderPlan }, { styleFor }] = await Promise.all([
    import('../operations/apply/plan.ts'),
    import('../render/plan.ts'),
    import('../render/style.ts'),
  ]);
  const { flags, world, color } = call;
  const planned = await planFlow({
    ...prepared.input,
    emit: (event) => {
      if (event.event === 'warning') world.stderr.write(`warning: ${event.message}\n`);
    },
  });
  const { plan, cloud } = planned;
  if (flags.json) {
    world.stdout.write(
      `${JSON.stringify({ ...plan, ...(cloud === undefined ? {} : { cloud: cloudDocument(cloud) }) })}\n`,
    );
  } else {
    world.stdout.write(renderPlan(plan, { style: styleFor(color) }));
    if (cloud !== undefined) world.stdout.write(`\n${await cloudText(cloud, color)}`);
  }
  if (flags.out !== undefined) {
    const { serialisePlan } = await import('../engine/plan-file.ts');
    const about = { cluster: prepared.input.cluster.name, createdAt: new Date(world.clock.now()).toISOString() };
    await world.files.write(flags.out, serialisePlan(planned, about), { exclusive: false, mode: 0o600 });
  }
  return exitCodeOfPlan(planned, flags.detailedExitcode ?? false);
}

async function showCloud(call: Call<PlanFlags>, spec: string): Promise<number> {
  const { flags, world, color } = call;
  const planned = await plannedCloud(call, spec);
  if ('entered' in planned) return planned.entered;
  world.stdout.write(
    flags.json ? `${JSON.stringify({ cloud: cloudDocument(planned) })}\n` : await cloudText(planned, color),
  );
  if (planned.unread !== undefined) return 1;
  return flags.detailedExitcode === true && planned.changes.length > 0 ? 2 : 0;
}

function exitCodeOfPlan({ plan, cloud }: PlanResult, detailed: boolean): number {
  // While hosts have changes, the cloud may well not answer yet.
  const unread = cloud?.unread !== undefined && plan.changes.length === 0;
  if (plan.unread.length > 0 || plan.refusals.length > 0 || unread) return 1;
  return detailed && plan.changes.length + (cloud?.changes.length ?? 0) > 0 ? 2 : 0;
}
