// How the databases of a pair are backed up and brought back: mariadb-backup where the mirrored file system is.
//
// Restore: unpacked and prepared beside the data in use, on the same file system; then Pacemaker stops MariaDB and what else
// it runs that uses the databases, the directories are exchanged (the old one stays), and Pacemaker starts MariaDB. Both disks
// have what was written. The marks of what is done are on the mirror too: when the other server has it by now, the restore
// goes on there.
// Manual: https://mariadb.com/kb/en/mariadb-backup-options/
import type { Backup, RestoreTarget } from '../../model/backup.ts';
import type { ClusterContext, MirroredContribution } from '../../model/component.ts';
import type { MemberStep } from '../../model/member-group.ts';
import {
  checksumScript,
  COPY_OR_FAIL,
  copyStream,
  exchangeCopy,
  stageCopy,
  stagedCopy,
  unstageCopy,
  WORK_DIRECTORY,
} from '../shared/database-copy.ts';
import { SCRATCH_SCRIPTS } from '../shared/database-scratch.ts';
import { keepStopped, letStart, MIRROR_IS_HERE } from '../shared/mirror-halt.ts';
import { DATABASES_ON_MIRROR as DATA, MIRROR_DIRECTORY, MIRROR_MARKS } from '../shared/mirror-place.ts';

const NAME = 'mariadb';
const HOURS = 3600;

export function mariadbBackup(ctx: ClusterContext): Backup {
  const hosts = ctx.members(NAME).map((host) => host.name);
  const units = unitsOf(ctx);
  return {
    title: 'the databases of all services',
    destroys: `the databases as they are now: every row written since the backup is lost (kept beside, as ${DATA}.before-restore-TIME)`,
    needsQuiet: true,
    stream: {
      hosts,
      marks: MIRROR_MARKS,
      // Also while MariaDB is stopped, or a restore could not go on.
      rank: () => ({ text: `mountpoint -q ${MIRROR_DIRECTORY} && echo 0`, timeout: 20 }),
      info: () => ({ text: INFO, timeout: 120 }),
      facts: () => ({ text: checksumScript('mariadb'), timeout: 2 * HOURS }),
      export: () => EXPORT,
      staged: (target) => stagedCopy(DATA, target),
      stage: (target) => `${MIRROR_IS_HERE}\n${stageCopy(DATA, target)}`,
      unstage: unstageCopy(DATA),
      replace: (target) => [exchangeStep(target, units)],
      finish: ({ host }) =>
        units.users.length === 0
          ? []
          : [
              {
                host,
                does: 'let Pacemaker start what uses them',
                script: { text: letStart(units.users), timeout: 300 },
              },
            ],
      scratch: SCRATCH_SCRIPTS,
    },
  };
}

interface Units {
  readonly own: MirroredContribution;
  /** Started by Pacemaker on the same server: those of other services with a database. */
  readonly users: readonly MirroredContribution[];
}

function unitsOf(ctx: ClusterContext): Units {
  const withDatabase = new Set(ctx.contributions('database').map(({ component }) => component));
  const all = ctx.contributions('mirrored');
  const own = all.find(({ component }) => component === NAME);
  if (own === undefined) throw new Error('MariaDB is not told to Pacemaker');
  return { own, users: all.filter(({ component }) => withDatabase.has(component)) };
}

const INFO = `set -e
mariadb --batch --skip-column-names <<'SQL' | sed 's/\\t/ /'
SELECT 'version', VERSION();
SELECT 'position', VARIABLE_VALUE FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'INNODB_LSN_CURRENT';
SELECT 'tables', COUNT(*) FROM information_schema.TABLES WHERE TABLE_TYPE = 'BASE TABLE';
SQL
echo "content-bytes $(du -sb ${DATA} | cut -f 1)"
`;

const EXPORT = `${MIRROR_IS_HERE}
${WORK_DIRECTORY}
${copyStream(`--datadir=${DATA}`)}
${COPY_OR_FAIL}
`;

/**
 * One step: whatever happened between an earlier try and this one, MariaDB stands still when its directory goes. It is let go
 * after a failure too, unless there is nothing that it could start with.
 */
function exchangeStep(target: RestoreTarget, { own, users }: Units): MemberStep {
  const { startTimeout, stopTimeout } = own;
  return {
    host: target.host,
    does: `have Pacemaker stop MariaDB, put the restored databases in place of ${DATA}, start it`,
    script: {
      timeout: startTimeout + stopTimeout + 300,
      text: `${MIRROR_IS_HERE}
${stagedCopy(DATA, target).text} || { echo 'nothing is staged for this restore' >&2; exit 1; }
${keepStopped([...users, own])}
(
${exchangeCopy(DATA, target.key)}
)
code=$?
[ -d ${DATA} ] || exit "$code"
${letStart([own])}
[ "$code" = 0 ] || exit "$code"
deadline=$(($(date +%s) + ${startTimeout}))
until timeout 10 mariadb-admin ping >/dev/null 2>&1; do
  [ "$(date +%s)" -lt "$deadline" ] || { echo 'Pacemaker does not start MariaDB' >&2; exit 1; }
  sleep 1
done
`,
    },
  };
}
