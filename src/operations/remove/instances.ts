// Leaves no instance on a host that goes for good. Running ones move as in maintenance; stopped ones are migrated cold and stay
// stopped. Nothing is shut down or deleted. Any other state is its owner's to end, and refuses the removal.
// Manual: https://docs.openstack.org/nova/2025.1/admin/migration.html
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import { plural } from '../../lib/text.ts';
import type { Cluster } from '../../model/cluster.ts';
import { HastackError } from '../../model/error.ts';
import { coldMigrate, openMigrations } from '../../openstack/host-records.ts';
import type { HostMigration } from '../../openstack/host-records.ts';
import { listInstancesOn, readInstances } from '../../openstack/instances.ts';
import type { CloudInstance } from '../../openstack/instances.ts';
import { compatibleMoves } from '../maintenance/cpu-targets.ts';
import { emptyHost } from '../maintenance/empty-host.ts';
import { mustLeave, obstacleOf, pinReason } from '../maintenance/instance-states.ts';
import { POLL_MS, lookAtCloud, movesFrom } from '../maintenance/moves.ts';
import type { CloudDesk } from '../maintenance/moves.ts';
import { pciCardsOn } from '../../model/pci.ts';

/** A cold migration reports no progress, and copies local disks whole: 1 TB at 1 Gbit/s. */
const COLD_MS = 3 * 3600_000;

interface Place {
  readonly cluster: Cluster;
  readonly host: string;
  readonly isOff: boolean;
}

/** Changes nothing. Resolves with the instances that would move, or rejects with why they cannot. */
export async function reviewInstances(
  desk: CloudDesk,
  { cluster, host, isOff }: Place,
): Promise<readonly CloudInstance[]> {
  const look = await lookAtCloud(desk, host);
  const own = look.instances;
  if (isOff && own.length > 0)
    throw refused(`${host} is off and has ${names(own)}`, 'evacuate them (openstack server evacuate), or delete them');
  const open = await desk.loggedIn(async (session) => openMigrations(session, host));
  const hasCardsElsewhere = pciCardsOn(cluster, host).every(({ hosts }) => hosts.length > 1);
  const obstacles = [
    ...own.flatMap((each) => (isOurs(open, each.id) ? [] : (obstacleOf(each) ?? unmovable(each) ?? []))),
    ...own.flatMap((each) =>
      each.pin === 'pci' && !hasCardsElsewhere
        ? `${each.name} (${each.id}) has a PCI device that no other host has`
        : [],
    ),
    ...open.filter(({ migration_type: type }) => isOff || type === 'resize').map(unfinished),
  ];
  if (obstacles.length > 0) throw refused(obstacles.join('\n'), 'agree with the owners on ending that state');
  // Nova reserves the memory of stopped instances too.
  const asRunning = { ...look, instances: own.map((each) => ({ ...each, status: 'ACTIVE', pin: undefined })) };
  const { refusal, cpuWarning } = compatibleMoves(cluster, host, look);
  if (refusal === null && movesFrom(host, asRunning).refusal === null) return own;
  throw refused(
    `the ${plural(own.length, 'instance')} of ${host} do not fit on the other compute hosts`,
    cpuWarning ?? 'add a compute host first',
  );
}

function isOurs(open: readonly HostMigration[], id: string): boolean {
  return open.some((each) => each.instance_uuid === id && each.migration_type === 'migration');
}

function unfinished({ instance_uuid: id, migration_type: type, status }: HostMigration): string {
  return `the ${type} of instance ${id} ${status === 'finished' ? 'waits for `openstack server resize confirm`' : `is ${status}`}`;
}

function unmovable(instance: CloudInstance): string | undefined {
  if (mustLeave(instance) && instance.pin !== undefined)
    return `${instance.name} (${instance.id}): ${pinReason(instance)}; once stopped, it is migrated cold`;
  if (mustLeave(instance) || instance.status === 'SHUTOFF') return undefined;
  return `${instance.name} (${instance.id}) is ${instance.status}: only running and stopped instances can be migrated`;
}

/** Resolves when the host has no instance, and Nova places none there. */
export async function moveInstances(desk: CloudDesk, host: string, tell: (what: string) => void): Promise<void> {
  await settle(desk, { host }, tell);
  await emptyHost(desk, host, { stopInstances: false, tell }).catch((error: unknown) => {
    // Its hint names a flag of `maintenance`.
    if (!(error instanceof HastackError) || !error.hint.includes('--stop-instances')) throw error;
    throw refused(error.message, 'make room, or stop those instances, which are then migrated cold');
  });
  const onHost = async () => desk.loggedIn(async (session) => listInstancesOn(session, host));
  for (const { id } of await onHost()) {
    // oxlint-disable-next-line no-await-in-loop
    await moveStopped(desk, { host, id }, tell);
  }
  const left = await onHost();
  if (left.length > 0) throw refused(`${host} still has ${names(left)}`, 'see `openstack server event list ID`');
  const [open] = await desk.loggedIn(async (session) => openMigrations(session, host));
  if (open !== undefined)
    throw refused(
      unfinished(open),
      'Nova deletes no host that a migration involves: see `openstack server migration list`',
    );
}

async function moveStopped(
  desk: CloudDesk,
  { host, id }: { readonly host: string; readonly id: string },
  tell: (what: string) => void,
): Promise<void> {
  // Its owner may have started it meanwhile, and a cold migration would shut it down.
  const [now] = await instancesNow(desk, [id]);
  if (now?.host !== host || now.status !== 'SHUTOFF' || now.task !== undefined) return;
  tell(`the stopped instance ${now.name} moves`);
  await desk.loggedIn(async (session) => coldMigrate(session, id, 'migrate'));
  await settle(desk, { host, asked: id }, tell);
}

/** Without those that were deleted. */
async function instancesNow(desk: CloudDesk, ids: readonly string[]): Promise<readonly CloudInstance[]> {
  return desk.loggedIn(async (session) => readInstances(session, ids));
}

/** Waits for the cold migrations from the host and confirms them, also those of a killed run. `asked`: one that may have no record yet. */
async function settle(
  desk: CloudDesk,
  { host, asked }: { readonly host: string; readonly asked?: string },
  tell: (what: string) => void,
): Promise<void> {
  const probe = async () => {
    const own = await instancesNow(desk, asked === undefined ? [] : [asked]);
    const open = await desk.loggedIn(async (session) => openMigrations(session, host));
    const cold = open.filter((each) => each.migration_type === 'migration' && each.source_compute === host);
    const recorded = await instancesNow(
      desk,
      cold.map((each) => each.instance_uuid),
    );
    const moving =
      recorded.length > 0
        ? recorded.filter(({ status }) => status !== 'ERROR')
        : own.filter(({ task }) => task !== undefined);
    const arrived = moving.find(
      ({ id, status }) =>
        status === 'VERIFY_RESIZE' && cold.some((each) => each.instance_uuid === id && each.status === 'finished'),
    );
    if (arrived !== undefined) {
      tell(`confirming the migration of ${arrived.name}`);
      await desk.loggedIn(async (session) => coldMigrate(session, arrived.id, 'confirmResize'));
    }
    return moving.length === 0 ? ready(undefined) : notYet(names(moving), arrived !== undefined);
  };
  const what = `the cold migrations from ${host}`;
  await waitUntil({
    clock: desk.clock,
    deadlineMs: COLD_MS,
    periodMs: POLL_MS,
    what,
    host,
    probe,
    ...(desk.signal && { signal: desk.signal }),
  });
}

function names(instances: readonly CloudInstance[]): string {
  const shown = instances.slice(0, 5).map(({ id, name, status }) => `${name} (${id}, ${status})`);
  return `${plural(instances.length, 'instance')}: ${shown.join(', ')}${instances.length > shown.length ? ', ...' : ''}`;
}

function refused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message, hint });
}
