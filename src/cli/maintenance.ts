// hastack maintenance: hosts out of use one after the other, for updates, reboots, or a screwdriver.
import type { HostPlan, HostWaits } from '../operations/maintenance/flow.ts';
import { listed, plural, table } from '../lib/text.ts';
import { hostsWithRole } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import type { HostWork } from '../model/operator-act.ts';
import { askingOutput } from './asking-output.ts';
import type { AskingOutput } from './asking-output.ts';
import { command, toggle } from './command.ts';
import type { Call, CliContext } from './command.ts';
import { offerRebalance } from './rebalance.ts';
import { prepareRun } from './run-input.ts';
import { DEFAULT_SPEC, isSpecPath } from './spec-argument.ts';

interface MaintenanceFlags {
  readonly update?: boolean;
  readonly reboot?: boolean;
  readonly end?: boolean;
  readonly stopInstances?: boolean;
}

const wordsArgument = {
  parse: (text: string) => text,
  placeholder: 'HOST,…|SPEC',
  brief: 'The hosts, or `all`; then the spec, unless it is ./cluster.yaml',
  proposeCompletions: proposeHosts,
} as const;

async function proposeHosts(this: CliContext, partial: string): Promise<readonly string[]> {
  const { hostNames } = await import('./propose.ts');
  return hostNames(this, partial);
}

export const maintenanceCommand = command<MaintenanceFlags, string[]>({
  brief: 'Drain hosts for updates, reboots and repairs',
  usage: '[--update | --reboot | --end] [--stop-instances] [--yes] [--lab] [HOST,…|all] [SPEC]',
  description: [
    'Without a host, lists pending Debian updates and kernels that need a reboot.',
    'With a host, waits until the others are healthy, live-migrates its instances, drains its services and returns',
    'when the host can be powered off. --end returns it to service.',
    '--update and --reboot run the whole cycle one host at a time, and continue only when the cluster is healthy',
    'again. Without a host, they select the hosts that need it.',
    'The command stops at the first error. Run it again to resume.',
  ].join('\n'),
  examples: [
    { command: 'hastack maintenance', does: 'pending updates and reboots' },
    { command: 'hastack maintenance --update', does: 'updates and reboots all hosts that have updates' },
    { command: 'hastack maintenance --reboot cmp1,cmp2', does: 'reboots two hosts, one after the other' },
    { command: 'hastack maintenance cmp1', does: 'drains cmp1, so that it can be powered off' },
    { command: 'hastack maintenance --end cmp1', does: 'waits until cmp1 is healthy and returns it to service' },
  ],
  uses: ['lab', 'state', 'yes'],
  flags: {
    update: toggle('Install Debian updates and reboot'),
    reboot: toggle('Reboot them'),
    end: toggle('Return the hosts to service'),
    stopInstances: toggle('Instances that cannot be migrated are shut down, and start again with their host'),
  },
  positional: { kind: 'array', parameter: wordsArgument },
  run: maintain,
});

async function maintain(call: Call<MaintenanceFlags>, ...words: readonly string[]): Promise<number> {
  const { spec, hosts } = splitWords(words);
  const work = workOf(call.flags, hosts);
  const output = await askingOutput(call);
  try {
    const prepared = await prepareRun(call, { spec, command: 'maintenance', emit: output.emit, withoutFiles: true });
    if ('entered' in prepared) return prepared.entered;
    const { maintenanceFlow, waitingFlow } = await import('../operations/maintenance/flow.ts');
    const { input } = prepared;
    if (work === undefined) {
      const waits = await waitingFlow(input);
      output.close();
      call.world.stdout.write(call.flags.json ? `${JSON.stringify({ hosts: waits })}\n` : waitingText(waits));
      return 0;
    }
    const named = hosts?.includes('all') === true ? input.cluster.hosts.map(({ name }) => name) : hosts;
    const done = await maintenanceFlow(input, {
      work,
      ...(named === undefined ? {} : { hosts: named }),
      stopInstances: call.flags.stopInstances ?? false,
      confirm: confirmed(call, output, work),
    });
    output.close();
    if (call.flags.json) return 0;
    call.world.stdout.write(`${ENDED[work](done)}\n`);
    const computes = hostsWithRole(input.cluster, 'compute').map(({ name }) => name);
    const isUneven = work !== 'leave' && computes.length > 1 && done.some((host) => computes.includes(host));
    return isUneven ? await offerRebalance(call, { spec, ask: output.question.ask }) : 0;
  } finally {
    output.close();
  }
}

const ENDED: Readonly<Record<HostWork, (hosts: readonly string[]) => string>> = {
  leave: (hosts) =>
    `${listed(hosts)} may be switched off. When it is on again: hastack maintenance --end ${hosts.join(',')}`,
  return: (hosts) => `${listed(hosts)}: back in service`,
  reboot: (hosts) => (hosts.length === 0 ? 'no host needs a reboot' : `rebooted: ${listed(hosts)}`),
  update: (hosts) => (hosts.length === 0 ? 'all hosts are up to date' : `updated and rebooted: ${listed(hosts)}`),
};

interface Words {
  readonly spec: string;
  readonly hosts: readonly string[] | undefined;
}

/** The spec may stand first, as with most commands, or last. */
function splitWords(words: readonly string[]): Words {
  const spec = words.find(isSpecPath) ?? DEFAULT_SPEC;
  const hosts = words.filter((word) => !isSpecPath(word)).flatMap((word) => word.split(',').filter(Boolean));
  return { spec, hosts: hosts.length === 0 ? undefined : [...new Set(hosts)] };
}

/** Undefined: it is only asked what waits. */
function workOf(flags: MaintenanceFlags, hosts: readonly string[] | undefined): HostWork | undefined {
  const wanted = (['update', 'reboot', 'end'] as const).filter((name) => flags[name]);
  const typed = wanted.map((name) => `--${name}`);
  if (wanted.length > 1) throw usage(`${listed(typed, 'or')}: one at a time`, '--update reboots as well');
  const [work] = wanted;
  if (work === 'end') {
    if (hosts === undefined) throw usage('--end: no host is named', 'for example: hastack maintenance --end cmp1');
    return 'return';
  }
  if (work !== undefined || hosts === undefined) return work;
  if (hosts.length === 1 && hosts[0] !== 'all') return 'leave';
  throw usage('only one host at a time can be in maintenance', '--reboot and --update handle several hosts in turn');
}

function confirmed({ flags, world }: Call<MaintenanceFlags>, { question }: AskingOutput, work: HostWork) {
  return async (plan: readonly HostPlan[]): Promise<void> => {
    if (flags.yes || flags.lab) return;
    const text = await planText(plan, work);
    if (!world.interactive || flags.json) throw refused(text.trimEnd(), 'to proceed, add --yes');
    const yes = await question.around(async () => {
      world.stdout.write(text);
      return question.ask('Do this?');
    });
    if (!yes) throw refused('nothing was changed', 'run it again when you are ready');
  };
}

const DOES: Readonly<Record<HostWork, string>> = {
  leave: 'is drained for maintenance',
  return: 'is returned to service',
  reboot: 'is rebooted',
  update: 'is updated and rebooted',
};

async function planText(plan: readonly HostPlan[], work: HostWork): Promise<string> {
  const { columnName } = await import('../render/simulation-words.ts');
  const lines = plan.map(({ host, instances, refusal, pinned, lost }) => {
    const moved =
      instances.length === 0
        ? ''
        : `${plural(instances.length, 'instance')} ${refusal === null && pinned.length === 0 ? 'move away' : 'are shut down unless they can be migrated'}, then `;
    const cost = lost.length === 0 ? '' : `\n! unavailable while ${host} is off: ${lost.map(columnName).join(', ')}`;
    return `${host}: ${moved}it ${DOES[work]}${pinned.map((reason) => `\n! ${reason}`).join('')}${cost}`;
  });
  return `${lines.join('\n')}\n`;
}

function waitingText(hosts: readonly HostWaits[]): string {
  const rows = hosts.map((each) => {
    if ('unread' in each) return [each.host, `not read: ${each.unread}`];
    const { host, updates, kernel } = each;
    const some = updates.slice(0, 4).join(', ');
    const names = updates.length > 4 ? `${some}, …` : some;
    return [
      host,
      updates.length === 0 ? 'no updates' : `${plural(updates.length, 'update')} (${names})`,
      kernel === undefined ? '' : `reboot for kernel ${kernel}`,
    ];
  });
  return `${table(rows)}\n`;
}

function usage(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}

function refused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message, hint });
}
