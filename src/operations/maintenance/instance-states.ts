// What a drain can do with an instance in each of Nova's states. Nova live-migrates only ACTIVE and PAUSED instances, and
// stops only those that are ACTIVE or in ERROR. Whether a guest in ERROR still runs is libvirt's to say (running-guests.ts).
// Manual: https://docs.openstack.org/api-guide/compute/server_concepts.html#server-status
import type { CloudInstance } from '../../openstack/instances.ts';
import { PIN_WORDS } from '../../model/pinned.ts';

const NOT_RUNNING = new Set(['SHUTOFF', 'SUSPENDED', 'SHELVED', 'SHELVED_OFFLOADED', 'SOFT_DELETED', 'DELETED']);

/** States that only a person should end, with the command for it. */
const ENDED_BY: Readonly<Record<string, string>> = { RESCUE: 'unrescue', VERIFY_RESIZE: 'resize confirm' };

/** Nova is working on it: its next state is not known yet. */
export function isBusy({ task, status }: CloudInstance): boolean {
  return status !== 'ERROR' && (task !== undefined || status === 'BUILD');
}

export function mustLeave(instance: CloudInstance): boolean {
  return isBusy(instance) || !(NOT_RUNNING.has(instance.status) || instance.status === 'ERROR');
}

/** Why it can be neither migrated nor shut down, and what ends that. */
export function obstacleOf(instance: CloudInstance): string | undefined {
  const { id, name, status } = instance;
  const command = isBusy(instance) ? undefined : ENDED_BY[status];
  return (
    command && `${name} is in ${status}, where Nova can neither migrate nor stop it (openstack server ${command} ${id})`
  );
}

/** Why it can be shut down, but not live-migrated. */
export function pinReason({ pin }: CloudInstance): string | undefined {
  return pin && `it has ${PIN_WORDS[pin]}, so Nova cannot live-migrate it`;
}

/** The same with their names, for those that it applies to. */
export function pinReasons(instances: readonly CloudInstance[]): readonly string[] {
  return instances.flatMap((each) => (each.pin === undefined ? [] : `${each.name}: ${pinReason(each)}`));
}
