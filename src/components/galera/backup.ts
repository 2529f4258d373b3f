// How the databases are backed up and brought back: mariadb-backup on a synced member that is not the writer.
//
// Backup: the member is desynced first, so that flow control does not slow the users down, and a watcher beside the
// program syncs it again however the program ends. Restore: unpacked and prepared beside the data in use while the
// cluster runs; then all members stop, the directories are exchanged (the old one stays), this member forms a new
// cluster with the same mark and gate as the first time, and the others copy everything from it: the restored
// directory has no grastate.dat, so the new cluster has another UUID and no member can take it for its own past.
// Manual: https://mariadb.com/kb/en/mariadb-backup-options/, /galera-cluster-system-variables/#wsrep_desync
import type { Backup, BackupStream } from '../../model/backup.ts';
import type { ClusterContext } from '../../model/component.ts';
import type { MemberStep } from '../../model/member-group.ts';
import {
  checksumScript,
  COPY_OR_FAIL,
  copyStream,
  exchangeCopy,
  forgetRestore,
  stageCopy,
  stagedCopy,
  unstageCopy,
  WORK_DIRECTORY,
} from '../shared/database-copy.ts';
import { SCRATCH_SCRIPTS } from '../shared/database-scratch.ts';
import { INFO, RANK } from './backup-reads.ts';
import { formStep, joinStep } from './members.ts';
import { HANDS_OFF_SCRIPT } from './position.ts';

const DATA = '/var/lib/mysql';
const HOURS = 3600;

export function galeraBackup(ctx: ClusterContext): Backup {
  const hosts = ctx.members('galera').map((host) => host.name);
  return {
    title: 'the databases of all services',
    destroys: `the databases as they are now: every row written since the backup is lost (kept beside, as ${DATA}.before-restore-TIME on one member)`,
    needsQuiet: true,
    stream: stream(hosts),
  };
}

function stream(hosts: readonly string[]): BackupStream {
  return {
    hosts,
    rank: () => ({ text: RANK, timeout: 20 }),
    info: () => ({ text: INFO, timeout: 120 }),
    facts: () => ({ text: checksumScript('mariadb'), timeout: 2 * HOURS }),
    export: () => EXPORT,
    staged: (target) => stagedCopy(DATA, target),
    stage: (target) => stageCopy(DATA, target),
    unstage: unstageCopy(DATA),
    replace: ({ host, key }) => [
      ...hosts.filter((each) => each !== host).map(stopStep),
      stopStep(host),
      {
        host,
        does: `put the restored databases in place of ${DATA}`,
        script: { timeout: 120, text: exchangeCopy(DATA, key) },
      },
      formStep(host),
    ],
    finish: ({ host }) => [
      ...hosts.filter((each) => each !== host).map(copyStep),
      { host, does: 'forget the mark of the restore', script: forgetRestore(DATA) },
    ],
    scratch: SCRATCH_SCRIPTS,
  };
}

/**
 * The watcher runs outside of this program, so neither a kill nor a lost connection leaves the member desynced. Its last
 * act is repeated by the program, which waits for it.
 */
const EXPORT = `sql() { mariadb --batch --skip-column-names -e "$1"; }
${WORK_DIRECTORY}
[ "$(sql "SELECT VARIABLE_VALUE FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'WSREP_LOCAL_STATE'")" = 4 ] || { echo 'this member is not synced' >&2; exit 1; }
systemd-run --quiet --collect --unit="hastack-backup-resync-$$" sh -c 'while kill -0 "$1" 2>/dev/null; do sleep 1; done; mariadb -e "SET GLOBAL wsrep_desync = OFF"; rm -rf "$2"' sh "$$" "$work" || exit 1
sql 'SET GLOBAL wsrep_desync = ON' || exit 1
${copyStream('--galera-info')}
sql 'SET GLOBAL wsrep_desync = OFF'
${COPY_OR_FAIL}
`;

function stopStep(host: string): MemberStep {
  return {
    host,
    does: 'stop MariaDB',
    script: {
      timeout: 200,
      text: `${HANDS_OFF_SCRIPT}
systemctl stop mariadb.service
case "$(systemctl is-active mariadb.service)" in inactive | failed) ;; *) echo 'MariaDB did not stop' >&2; exit 1 ;; esac`,
    },
  };
}

/**
 * Nobody starts with data of another cluster (the gate sees to it): these are given up, a full copy replaces them. Not
 * under a server that runs: one that an earlier try started may be receiving its copy, and has these files open.
 */
function copyStep(host: string): MemberStep {
  const join = joinStep(host);
  return {
    host,
    does: 'take a full copy of the restored databases',
    script: {
      ...join.script,
      text: `pgrep -x mariadbd >/dev/null || rm -f ${DATA}/grastate.dat ${DATA}/gvwstate.dat ${DATA}/galera.cache
${join.script.text}`,
    },
  };
}
