// Stops the portal's processes once `desktops` has left the spec. Without the edge nobody can open a screen, so the
// second process would shut down every desktop that has `stopAfter`. Hosts that never had them are not changed.
import type { Cluster } from '../../model/cluster.ts';
import { DESKTOPS, IDLE_UNIT, PORTAL_UNIT } from '../../model/desktop-edge.ts';
import type { Resource } from '../../model/resource.ts';
import { unit } from '../../resources/unit.ts';

export function stopLeftoverPortal({ services }: Cluster): readonly Resource[] {
  if (DESKTOPS in services) return [];
  return [IDLE_UNIT, PORTAL_UNIT].map((name) => unit(name, { enabled: false, active: false }));
}
