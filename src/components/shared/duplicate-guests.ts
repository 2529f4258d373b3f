// An instance with more than one QEMU process: what `status`, `doctor` and the alert have in common.
import program from '#programs/nova-compute/qemu_processes.py';

/** Prints a line `UUID PID` per process. */
export const QEMU_PROCESSES = program;

/** Not one of a component: Nova's services are healthy meanwhile, and no command waits for it. */
export const DUPLICATE_CHECK = { component: 'instances', name: 'No instance runs twice' } as const;

export function duplicateFix(id: string): string {
  return `Kill the process that is not on the host that hastack openstack -- server show ${id} names, then check the guest's file systems.`;
}
