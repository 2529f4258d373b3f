// The drop-in of a quorum service. hastack's own lines in it apply from the next start, and are not worth a restart.
// A raised limit or an override is: the unit restarts when one appears, changes or goes.
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';

interface DropIn {
  readonly unit: string;
  readonly tree: ConfigTree;
  /** The spec needs a limit above its base. */
  readonly isRaised: boolean;
}

export function limitDropIn(ctx: HostContext, { unit, tree, isRaised }: DropIn): Resource {
  const notifies = isRaised || isOverridden(ctx, unit) ? [`unit:${unit}` as const] : [];
  return configFile(ctx, { path: dropInPath(unit), overrideAs: `${unit}.service`, format: 'systemd', tree, notifies });
}

export function dropInPath(unit: string): string {
  return `/etc/systemd/system/${unit}.service.d/hastack.conf`;
}

function isOverridden(ctx: HostContext, unit: string): boolean {
  return Object.keys({ ...ctx.overrides(`${unit}.service`), ...ctx.overrides(dropInPath(unit)) }).length > 0;
}
