// What `recover` does on a Galera member. Every script is safe to run twice, and safe to be killed in.
// A stuck joiner can hold `systemctl stop` for a long time: each stop has a deadline and then kills.
import type { RecoveryStep } from '../../model/recovery.ts';
import { KEPT_TEXT, PRUNE_KEPT, TIME } from '../../resources/kept-scripts.ts';
import { startUnitScript } from '../../resources/unit-scripts.ts';
import { startMember } from './arrival.ts';
import { MARK_SCRIPT } from './formation.ts';
import { HANDS_OFF_SCRIPT } from './position.ts';

const JOIN_SECONDS = 240;
const BOOTSTRAP_SECONDS = 300;

const STOP = `
stop_mariadb() {
  timeout 60 systemctl stop mariadb.service || :
  systemctl kill --signal=KILL mariadb.service 2>/dev/null || :
  for i in $(seq 50); do pgrep -x mariadbd >/dev/null || return 0; [ "$i" != 25 ] || pkill -KILL -x mariadbd; sleep 0.2; done
  echo 'mariadbd does not end' >&2; exit 1
}
`;

/** Spares a member that has healed since it was read. Otherwise automatic recovery leaves the rest to `recover`. */
export function stopStep(host: string, why = 'which serves nothing'): RecoveryStep {
  const text = `${STOP}
if timeout 5 mariadb -N -e "SHOW GLOBAL STATUS LIKE 'wsrep_ready'" 2>/dev/null | grep -qw ON; then exit 0; fi
${HANDS_OFF_SCRIPT}
stop_mariadb`;
  return { host, does: `stop MariaDB, ${why}`, script: { timeout: 120, text } };
}

/**
 * Through the gate and its mark, as the first formation. With `fresh` the cluster gets a new UUID: members that were
 * not read may hold transactions with the same numbers and other contents, and must not catch up from their position.
 */
export function bootstrapStep(host: string, fresh: boolean): RecoveryStep {
  const identity = fresh
    ? `for each in grastate.dat gvwstate.dat galera.cache; do
  [ ! -e "$data/$each" ] || mv -f "$data/$each" "$data/$each.before-recover"
done`
    : `sed -i 's/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/' "$data/grastate.dat"`;
  return {
    host,
    does: fresh ? 'bootstrap the cluster from this member, under a new UUID' : 'bootstrap the cluster from this member',
    script: {
      timeout: BOOTSTRAP_SECONDS + 30,
      text: `
data=/var/lib/mysql
if ! pgrep -x mariadbd >/dev/null; then
  ${identity}
  install -d -o mysql -g mysql -m 755 /run/mysqld
  ${MARK_SCRIPT}
${fresh ? "else echo 'mariadbd runs here meanwhile' >&2; exit 1\n" : '# The members have begun by themselves (rejoin.sh), with the same copy.\n'}fi
${startUnitScript({ name: 'mariadb', startTimeout: BOOTSTRAP_SECONDS })}`,
    },
  };
}

export function joinStep(host: string): RecoveryStep {
  return { host, does: 'join the running cluster', script: { timeout: JOIN_SECONDS, text: JOIN } };
}

const JOIN = `${STOP}
[ -d /var/lib/mysql ] || install -d -o mysql -g mysql -m 755 /var/lib/mysql
${startMember('stop_mariadb')}`;

/** Its data are those of an earlier time, and are written over by a full copy. */
export function overwriteStep(host: string, why: string): RecoveryStep {
  return {
    ...joinStep(host),
    does: 'overwrite its data by SST from the running cluster',
    destroys: `the data of ${host} are overwritten by an SST: ${why}. They hold nothing that the running cluster does not have`,
  };
}

/** The old data stay beside the new ones. */
export function setAsideStep(host: string, why: string): RecoveryStep {
  return {
    host,
    does: 'set its data aside and rejoin by SST',
    destroys: `the data of ${host} (${why}) are moved to /var/lib/mysql.aside-<time>; ${KEPT_TEXT}`,
    script: {
      // Older data that are removed may be large.
      timeout: JOIN_SECONDS + 900,
      text: `${STOP}
data=/var/lib/mysql
stop_mariadb
new=$data.empty
rm -rf $new; install -d -o mysql -g mysql -m 755 $new
# Both renames within one file system: a kill in between leaves a directory that is missing, and the next run makes it.
[ ! -d $data ] || mv -T $data "$data.aside-${TIME}"
mv -T $new $data
${PRUNE_KEPT}
prune_kept $data.aside-
${JOIN.slice(STOP.length)}`,
    },
  };
}
