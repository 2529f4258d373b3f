// Swift's rings and builder files in a backup. Objects are not in it. A restore installs them only where no host has rings.
import type { Backup } from '../../model/backup.ts';
import type { ClusterContext } from '../../model/component.ts';
import { swiftHosts } from '../../model/swift.ts';
import { sh } from '../../remote/shell.ts';
import { stageFileProgram, stagePath, stagedScript } from '../shared/backup-stage.ts';
import { STATE } from './layout.ts';
import { ringManager } from './rings.ts';

const SIGNED = `${STATE}/hastack-rings`;
const STAGED = 'swift-rings';

export function ringsBackup(ctx: ClusterContext): Backup {
  return {
    title: "Swift's rings and builder files",
    destroys: 'nothing of Swift: its rings are restored only if no host has any',
    needsQuiet: false,
    stream: {
      hosts: swiftHosts(ctx.cluster),
      // The newest rings first. A host without any can still be restored to.
      rank: (host) => ({ text: `version=$(${ringManager(ctx, host, 'version')}) && echo "-$version"`, timeout: 60 }),
      info: () => ({ text: sh`echo "content-bytes $(stat -c %s ${SIGNED})"` }),
      export: () => sh`cat ${SIGNED}`,
      staged: (target) => stagedScript(stagePath(target, STAGED)),
      stage: (target) => stageFileProgram(stagePath(target, STAGED), target),
      replace: (target) => [
        {
          host: target.host,
          does: "install Swift's rings, unless a host has some",
          script: { text: ringManager(ctx, target.host, 'restore', stagePath(target, STAGED)), timeout: 120 },
        },
      ],
      finish: () => [],
    },
  };
}
