// What components need when the databases are restored. One that has left the spec since the backup may come back,
// so its records are corrected too, if the backup has them.
import { COMPONENTS } from '../../components/registry.gen.ts';
import { sh } from '../../remote/shell.ts';
import type { ContextInput } from '../../run/context.ts';

export interface ComponentCorrections {
  readonly scripts: readonly string[];
  readonly notices: readonly string[];
}

export function componentCorrections({ deployed }: ContextInput): ComponentCorrections {
  const all = COMPONENTS.flatMap(({ id, afterRestore }) =>
    afterRestore === undefined
      ? []
      : [{ ...afterRestore, isDeployed: deployed.some(({ component }) => component.id === id) }],
  );
  return {
    scripts: all.map(({ database, corrections, isDeployed }) =>
      isDeployed ? corrections : `if ${sh`mariadb -e ${`USE ${database}`}`} 2>/dev/null; then\n${corrections}\nfi`,
    ),
    notices: all.filter(({ isDeployed }) => isDeployed).map(({ notice }) => notice),
  };
}
