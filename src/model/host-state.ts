// Where control hosts keep the lock of the cluster and the encrypted copy of the operator's state.

export const LOCK_DIRECTORY = '/var/lib/hastack/lock';
export const STATE_COPIES = '/var/lib/hastack/state';

export function stateCopyPath(cluster: string): string {
  return `${STATE_COPIES}/${cluster}.age`;
}
