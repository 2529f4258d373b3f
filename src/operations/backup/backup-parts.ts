// What the components of a cluster contribute to its backup, and which units are stopped while one is restored.
import type { Connections, EngineContext } from '../../engine/context.ts';
import type { QuietUnits } from './services.ts';
import type { BackupTools, NamedBackup } from './tools.ts';
import { opensshPipe } from '../../remote/pipe.ts';
import { clusterContext, contributionsOf } from '../../run/context.ts';
import type { ContextInput } from '../../run/context.ts';
import type { Run } from '../../run/run.ts';

/** In the order in which components are deployed: a database is there before what is built on it. */
export function backupParts(input: ContextInput): readonly NamedBackup[] {
  return clusterContext(input).backupParts();
}

/** Of every component with a database, the units that bear the name of its service. */
export function quietUnits({ cluster, deployed }: ContextInput): QuietUnits {
  const users = new Set(contributionsOf('database', cluster, deployed).map(({ component }) => component));
  // A cluster manager starts these; they are stopped by who restores what they use.
  const moving = new Set(contributionsOf('mirrored', cluster, deployed).map(({ unit }) => `${unit}.service`));
  const units = new Map<string, string[]>();
  for (const { component, hosts } of deployed) {
    const whole = component.writesAsRoot === true;
    if (!whole && !users.has(component.id)) continue;
    const service = component.service ?? component.id;
    const own = (component.units ?? [])
      .filter((unit) => (whole || new RegExp(`^${service}[-.]`).test(unit)) && !moving.has(unit))
      .concat(component.afterRestore?.units ?? []);
    for (const { name } of own.length === 0 ? [] : hosts) units.set(name, [...(units.get(name) ?? []), ...own]);
  }
  return units;
}

export function backupTools(run: Run, { sessions }: Connections, engine: EngineContext): BackupTools {
  const { clock, random, emit, signal } = engine;
  const { access, cluster } = run.input;
  const { sudo } = access?.ssh ?? cluster.ssh;
  return {
    sessions,
    pipe: opensshPipe({ configFile: run.state.sshConfig, sudo, clock }),
    clock,
    random,
    emit,
    signal,
  };
}
