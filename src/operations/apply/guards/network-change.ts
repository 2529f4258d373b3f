// Refuses a plan that would interrupt the network of a host in service. Such a host must be drained first, and be the only
// one that changes: its instances would lose their traffic, Pacemaker would fence it, and its Keepalived and firewall
// follow a renamed interface only later in the run. A host that runs no service yet needs none of this.
// The note of its maintenance is not enough with watchdog fencing: a reboot or an apply starts Pacemaker again, and its vote counts.
import { HOSTS_FILE } from '../../../components/base/hosts-file.ts';
import { HOST_NETWORK, ONLY_ADDS } from '../../../components/host-network/settings.ts';
import { mayDisconnect } from '../../../components/pacemaker/self-fencing.ts';
import { lastWords } from '../../../engine/apply-batch.ts';
import type { PlannedCluster } from '../../../engine/plan.ts';
import { managedHeader } from '../../../formats/managed-header.ts';
import { HastackError } from '../../../model/error.ts';
import type { Plan, Reading } from '../../../model/resource.ts';
import { agreedAbsences, readAbsences } from '../../maintenance/absence.ts';
import { sh } from '../../../remote/shell.ts';
import type { Session } from '../../../remote/transport.ts';
import type { RunState } from '../../../resources/run.ts';
import type { Deployed } from '../../../run/context.ts';

interface Inquiry {
  readonly deployed: readonly Deployed[];
  readonly sessions: ReadonlyMap<string, Session>;
  readonly signal?: AbortSignal | undefined;
}

const RESOURCE = `run:${HOST_NETWORK}`;
/** Their units run on a host that serves nobody. */
const IDLE = new Set(['base', 'tuned']);

export async function requireDrainedHosts(inquiry: Inquiry, planned: PlannedCluster): Promise<void> {
  const [first] = await networkRefusals(inquiry, planned);
  if (first === undefined) return;
  throw new HastackError({ code: 'refused', message: `${first.reason}. Nothing was changed.`, hint: first.hint });
}

export async function networkRefusals(inquiry: Inquiry, planned: PlannedCluster): Promise<Plan['refusals']> {
  const interrupted = planned.plan.changes
    .filter(({ host, resource }) => resource === RESOURCE && !stopsNoTraffic(planned, host))
    .map(({ host }) => host);
  const serves = await Promise.all(interrupted.map(async (host) => inService(inquiry, host)));
  const serving = interrupted.filter((_host, index) => serves[index]);
  if (serving.length === 0) return [];
  const keepers = planned.desired.lockHosts.flatMap((host) => inquiry.sessions.get(host) ?? []);
  const drained = agreedAbsences(await Promise.all(keepers.map(async (each) => readAbsences(each, inquiry.signal))));
  const undrained = serving.filter((host) => !drained.some((each) => each.host === host));
  const [only, ...more] = serving;
  if (only !== undefined && more.length + undrained.length === 0) return resetRefusals(inquiry, only);
  const next = serving.find((host) => !undrained.includes(host)) ?? serving[0];
  return [
    {
      group: HOST_NETWORK,
      reason: `the change of interfaces would interrupt the network of hosts in service: ${serving.join(', ')}`,
      hint: `Change one host at a time, in the order of the spec: hastack maintenance ${next}; hastack apply --limit ${next}; hastack maintenance --end ${next}`,
    },
  ];
}

async function resetRefusals({ sessions, signal }: Inquiry, host: string): Promise<Plan['refusals']> {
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

function stopsNoTraffic({ readings }: PlannedCluster, host: string): boolean {
  const reading = readings.resources.get(host)?.get(RESOURCE) as Reading<RunState> | undefined;
  return reading?.known === true && (reading.state.unless === 0 || reading.state.unless === ONLY_ADDS);
}

async function inService({ deployed, sessions, signal }: Inquiry, host: string): Promise<boolean> {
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
