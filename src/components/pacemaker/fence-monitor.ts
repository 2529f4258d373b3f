// Installs fence-monitor.py, which decides by a vote of the controllers whether a compute host is fenced.
// Why Pacemaker does not decide that: docs/design/0047-controllers-vote-before-fencing.md.
import program from '#programs/pacemaker/fence-monitor.py';
import type { ClusterContext, HealthCheck, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { boardQuestions, longestPowerOff } from './fencing.ts';
import { CONFIRM_SECONDS, REMOTE_PORT } from './remotes.ts';
import { ASSUMED_OFF_SECONDS } from './watchdog.ts';

export const MONITOR_UNIT = 'hastack-fence-monitor';
const PROGRAM = '/usr/local/lib/hastack/fence-monitor';

export function fenceMonitor(ctx: HostContext): readonly Resource[] {
  if (!hasRemotes(ctx)) return [];
  const notifies = [`unit:${MONITOR_UNIT}`];
  const files = [
    file({ path: PROGRAM, content: program, mode: '0755', notifies }),
    file({ path: '/etc/hastack/fence-monitor.json', content: `${JSON.stringify(settings(ctx), null, 2)}\n`, notifies }),
  ];
  const tree = {
    Unit: { Description: 'Fences unreachable compute hosts', After: 'pacemaker.service' },
    Service: { ExecStart: PROGRAM, Restart: 'always', RestartSec: '3' },
    Install: { WantedBy: 'multi-user.target' },
  };
  return [
    ...files,
    configFile(ctx, { path: `/etc/systemd/system/${MONITOR_UNIT}.service`, format: 'systemd', tree, notifies }),
    unit(MONITOR_UNIT),
  ];
}

export function fenceMonitorHealth(ctx: ClusterContext): readonly HealthCheck[] {
  // On a cluster deployed by an earlier release there is no monitor, and Pacemaker fences.
  const script = `[ ! -e ${PROGRAM} ] || systemctl is-active ${MONITOR_UNIT}`;
  return hasRemotes(ctx) ? [{ name: 'the fence monitor runs', script }] : [];
}

function hasRemotes(ctx: ClusterContext): boolean {
  return ctx.members('pacemaker-remote').length > 0;
}

function settings(ctx: HostContext): unknown {
  const questions = boardQuestions(ctx);
  const members = ctx.members('pacemaker').map(({ name }) => name);
  const hosts = ctx.members('pacemaker-remote').flatMap(({ name, watchdog = false }) => {
    const { agent, input } = questions.get(name) ?? {};
    const address = ctx.addressOf(name, 'internal');
    return agent === undefined ? [] : [[name, { address, watchdog, agent, input }] as const];
  });
  return {
    host: ctx.host.name,
    members,
    port: REMOTE_PORT,
    confirmSeconds: CONFIRM_SECONDS,
    // Pacemaker may try the BMC from every member, then the watchdog, and adds 20 %.
    fenceSeconds: Math.ceil(1.2 * (members.length * longestPowerOff(ctx.cluster) + ASSUMED_OFF_SECONDS)),
    hosts: Object.fromEntries(hosts),
  };
}
