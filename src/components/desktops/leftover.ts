// Stops the portal's processes on a host that should no longer run them, before the edge goes. Without the edge nobody can
// open a screen, so every desktop with `stopAfter` would be shut down. Hosts that never had the units are not changed.
import type { HostContext } from '../../model/component.ts';
import { DESKTOPS, IDLE_UNIT, PORTAL_UNIT } from '../../model/desktop-edge.ts';
import type { Resource } from '../../model/resource.ts';
import { unit } from '../../resources/unit.ts';

export function stopLeftoverPortal(ctx: HostContext): readonly Resource[] {
  if (ctx.members(DESKTOPS).some(({ name }) => name === ctx.host.name)) return [];
  return [IDLE_UNIT, PORTAL_UNIT].map((name) => unit(name, { enabled: false, active: false }));
}
