// A nova-compute that has just started passes its health checks before its first report, and until then Nova lists it as down
// and schedules nothing there. In a rolling reboot, that is the host with room for the next one's instances.
import { listComputeHosts } from '../../openstack/compute-hosts.ts';
import { POLL_MS } from './moves.ts';
import type { CloudDesk } from './moves.ts';

const PATIENCE_MS = 2 * 60_000;

/** The function waits until Nova lists the other enabled hosts as up. A host that stays down is waited for only once. */
export function destinationWaiter(desk: CloudDesk, host: string, tell: (what: string) => void): () => Promise<void> {
  const ignored = new Set([host]);
  const downHosts = async (): Promise<readonly string[]> =>
    (await desk.loggedIn(listComputeHosts)).flatMap(({ name, enabled, up }) =>
      enabled && !up && !ignored.has(name) ? [name] : [],
    );
  return async () => {
    const deadline = desk.clock.monotonic() + PATIENCE_MS;
    let down = await downHosts();
    if (down.length > 0) tell(`Nova still lists ${down.join(', ')} as down`);
    while (down.length > 0 && desk.clock.monotonic() < deadline) {
      // oxlint-disable-next-line no-await-in-loop
      down = await desk.clock.sleep(POLL_MS, desk.signal).then(downHosts);
    }
    for (const name of down) ignored.add(name);
  };
}
