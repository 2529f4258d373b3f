// Valkey's data in a backup: a snapshot, preferably of a replica. A restore stops all members, makes the snapshot the
// base of one member's append-only file, and forms the group around that member. Every member keeps its earlier
// data beside: while Valkey is down, any of them may have the newest.
// Manual: https://valkey.io/topics/persistence/
import type { Backup, RestoreTarget } from '../../model/backup.ts';
import type { ClusterContext } from '../../model/component.ts';
import { sh } from '../../remote/shell.ts';
import { PRUNE_KEPT, TIME } from '../../resources/kept-scripts.ts';
import { stageFileProgram, stagePath, stagedScript } from '../shared/backup-stage.ts';
import { MEMBER, NAME, SENTINEL_STATE } from './config.ts';
import { DATA, STOP, formSteps } from './members.ts';

const STAGED = 'valkey.rdb';

/** Without Sentinel's state no member starts, even after a reboot, until the group is formed again. */
const HALT = `${STOP} && rm -f ${SENTINEL_STATE} && sync`;

/** Through a file, so that a torn copy is noticed here. It has no name, so it goes with a killed backup too. */
const EXPORT = `set -eu
umask 077
exec 3<>/var/lib/hastack/valkey-backup.$$
rm -f /var/lib/hastack/valkey-backup.*
said=$(${MEMBER} cli --rdb /dev/fd/3 2>&1 && valkey-check-rdb /dev/fd/3 2>&1) || { echo "$said" >&2; exit 1; }
cat <&3
`;

const SET_ASIDE = `set -eu
if [ -d ${DATA} ]; then mv -T ${DATA} "${DATA}.before-restore-${TIME}"; fi
${PRUNE_KEPT}
prune_kept ${DATA}.before-restore-
`;

export function valkeyBackup(ctx: ClusterContext): Backup {
  const hosts = ctx.members(NAME).map(({ name }) => name);
  return {
    title: "Gnocchi's measures",
    destroys: `every measure taken since the backup (kept beside, as ${DATA}.before-restore-TIME on each member)`,
    needsQuiet: true,
    optional: true,
    stream: {
      hosts,
      rank: () => ({ text: `case $(${MEMBER} state) in replica) echo 0 ;; primary*) echo 1 ;; *) exit 1 ;; esac` }),
      info: () => ({ text: `memory=$(${MEMBER} memory) && echo "content-bytes \${memory% *}"` }),
      export: () => EXPORT,
      staged: (target) => stagedScript(stagePath(target, STAGED)),
      stage: (target) => stageFileProgram(stagePath(target, STAGED), target),
      replace: (target) => [
        ...hosts.map((host) => ({ host, does: 'stop Valkey and Sentinel', script: { text: HALT, timeout: 120 } })),
        {
          host: target.host,
          does: 'put the restored measures in place',
          script: { text: exchange(target), timeout: 600 },
        },
        ...hosts
          .filter((host) => host !== target.host)
          .map((host) => ({ host, does: 'set its measures aside', script: { text: SET_ASIDE, timeout: 120 } })),
        ...formSteps(ctx, target.host),
      ],
      finish: () => [],
    },
  };
}

function exchange(target: RestoreTarget): string {
  return `set -eu
${sh`key=${target.key} staged=${stagePath(target, STAGED)}`}
rm -rf ${DATA}.restore
install -d -o valkey -g valkey -m 0750 ${DATA}.restore
cp "$staged" ${DATA}.restore/appendonly.aof.1.base.rdb
valkey-check-rdb ${DATA}.restore/appendonly.aof.1.base.rdb >&2
echo 'file appendonly.aof.1.base.rdb seq 1 type b' >${DATA}.restore/appendonly.aof.manifest
echo "$key" >${DATA}.restore/hastack-restored
chown -R valkey:valkey ${DATA}.restore
sync -f ${DATA}.restore
if [ "$(cat ${DATA}/hastack-restored 2>/dev/null)" = "$key" ]; then rm -rf ${DATA}; fi
${SET_ASIDE}mv -T ${DATA}.restore ${DATA}
`;
}
