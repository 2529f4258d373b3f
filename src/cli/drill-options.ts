// Which drills a command runs, and how they are judged.
import { DRILLS } from '../drills/catalogue/registry.gen.ts';
import type { Drill } from '../drills/drill.ts';
import { nearest } from '../lib/nearest.ts';
import type { Cluster } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';

/** What `rehearse` proves: a host, a process, a hang, a database. */
export function rehearsedDrills({ services }: Pick<Cluster, 'services'>): readonly string[] {
  const database = 'mariadb' in services ? 'mirror-primary-off' : 'galera-writer-off';
  return ['vip-holder-off', 'haproxy-killed', 'keystone-frozen', database];
}

/**
 * Limits and predictions are those of real servers with processors of their own. Twins share the machine's, so
 * the everyday rehearsal allows three times as much; campaigns judge by the limits themselves.
 */
export const TWIN_TOLERANCE = 3;

export function chosenDrills(names: readonly string[]): readonly Drill[] {
  return names.map((name) => {
    const [plain = name, ...special] = name.split(':');
    const found = DRILLS.find((drill) => drill.name === plain);
    if (found !== undefined && special.length === 0) return found;
    if (found !== undefined) return variantOf(found, special.join(':'));
    const near = nearest(
      name,
      DRILLS.map((drill) => drill.name),
    );
    throw new HastackError({
      code: 'usage',
      message: `there is no drill named ${name}`,
      hint:
        near === undefined
          ? '`hastack drill --list` shows them all'
          : `did you mean ${near}? \`hastack drill --list\` shows them all`,
    });
  });
}

function variantOf({ name, variant }: Drill, text: string): Drill {
  const found = variant?.of(text);
  if (found !== undefined) return found;
  throw new HastackError({
    code: 'usage',
    message: variant === undefined ? `${name} has no special cases` : `${text} is no case of ${name}`,
    hint: variant === undefined ? `write ${name}` : `write ${name}:${variant.help}`,
  });
}
