// Refuses a plan that would interrupt the network of a host in service. Such a host must be drained first, and be the only
// one that changes: its instances would lose their traffic, Pacemaker would fence it, and its Keepalived and firewall
// follow a renamed interface only later in the run. A host that runs no service yet needs none of this.
// The note of its maintenance is not enough with watchdog fencing: a reboot or an apply starts Pacemaker again, and its vote counts.
import { lastWords } from '../../engine/apply-batch.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import type { Guard, GuardContext, Refusals } from '../../model/guard.ts';
import type { Reading } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import type { RunState } from '../../resources/run.ts';
import { HOSTS_FILE } from '../base/hosts-file.ts';
import { mayDisconnect } from '../pacemaker/self-fencing.ts';
import { HOST_NETWORK, ONLY_ADDS } from './settings.ts';

const RESOURCE = `run:${HOST_NETWORK}`;
/** Their units run on a host that serves nobody. */
const IDLE = new Set(['base', 'tuned']);

/** Again under the lock: a controller may have failed while the operator read the plan. */
export const networkGuard: Guard = { order: 20, againUnderLock: true, refusals: networkRefusals };

async function networkRefusals(ctx: GuardContext): Promise<Refusals> {
  const interrupted = ctx.changes
    .filter(({ host, resource }) => resource === RESOURCE && !stopsNoTraffic(ctx, host))
    .map(({ host }) => host);
  const serves = await Promise.all(interrupted.map(async (host) => inService(ctx, host)));
  const serving = interrupted.filter((_host, index) => serves[index]);
  if (serving.length === 0) return [];
  const drained = await ctx.drainedHosts();
  const undrained = serving.filter((host) => !drained.includes(host));
  const [only, ...more] = serving;
  if (only !== undefined && more.length + undrained.length === 0) return resetRefusals(ctx, only);
  const next = serving.find((host) => !undrained.includes(host)) ?? serving[0];
  return [
    {
      group: HOST_NETWORK,
      reason: `the change of interfaces would interrupt the network of hosts in service: ${serving.join(', ')}`,
      hint: `Change one host at a time, in the order of the spec: hastack maintenance ${next}; hastack apply --limit ${next}; hastack maintenance --end ${next}`,
    },
  ];
}

async function resetRefusals({ sessions, signal }: GuardContext, host: string): Promise<Refusals> {
  const result = await sessions.get(host)?.run(mayDisconnect(host), signal);
  if (result?.code === 0) return [];
  return [
    {
      group: HOST_NETWORK,
      reason: `the network of ${host} cannot be interrupted now: ${result === undefined ? 'it does not answer' : lastWords(result)}`,
      hint: `With all other controllers up, run hastack maintenance ${host} again, then hastack apply --limit ${host}`,
    },
  ];
}

function stopsNoTraffic({ readings }: GuardContext, host: string): boolean {
  const reading = readings.get(host)?.get(RESOURCE) as Reading<RunState> | undefined;
  return reading?.known === true && (reading.state.unless === 0 || reading.state.unless === ONLY_ADDS);
}

async function inService({ deployed, sessions, signal }: GuardContext, host: string): Promise<boolean> {
  const units = deployed
    .filter(({ component, hosts }) => !IDLE.has(component.id) && hosts.some(({ name }) => name === host))
    .flatMap(({ component }) => component.units ?? []);
  if (units.length === 0) return false;
  // Before the base system is deployed, whatever runs there is not ours.
  const text = sh`if grep -qsF ${managedHeader('#').split('\n')[0] ?? ''} ${HOSTS_FILE}; then systemctl is-active ${units}; else echo inactive; fi`;
  const result = await sessions.get(host)?.run({ text, timeout: 30 }, signal);
  // No answer counts as in service.
  const states = result?.stdout.trim().split('\n') ?? [''];
  return states.some((state) => state !== 'inactive' && state !== 'failed');
}
