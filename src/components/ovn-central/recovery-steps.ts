// What `recover` does on a member of the OVN databases. Every script is safe to run twice, and safe to be killed in:
// files are made beside and renamed, the old ones stay as `.aside-<time>`.
import type { ClusterContext } from '../../model/component.ts';
import type { RecoveryStep } from '../../model/recovery.ts';
import { sh } from '../../remote/shell.ts';
import { KEPT_TEXT, PRUNE_KEPT, TIME } from '../../resources/kept-scripts.ts';
import { restartUnitScript, startUnitScript } from '../../resources/unit-scripts.ts';
import { OVN_DATABASES } from '../shared/ovn.ts';
import type { OvnDatabase } from '../shared/ovn.ts';
import { controlSocket, databaseUnit } from './databases.ts';
import { birthFile } from './evidence.ts';
import { ELECTION_TIMER_MS, joinScript, ovnCentralGroup, raftAddress } from './members.ts';

const NAME = { nb: 'northbound', sb: 'southbound' } as const;
const START_SECONDS = 120;

export interface OvnSteps {
  start(host: string, database: OvnDatabase): RecoveryStep;
  restart(host: string, database: OvnDatabase): RecoveryStep;
  /** With its file it comes back as itself; without, as a new member. */
  join(host: string): RecoveryStep;
  /** Into the cluster of that id, whatever others there are. */
  joinAnew(host: string, database: OvnDatabase, into: { readonly cluster: string; readonly why: string }): RecoveryStep;
  /** On `on`, which has a leader. */
  kick(on: string, database: OvnDatabase, gone: { readonly host: string; readonly id: string }): RecoveryStep;
  found(host: string, database: OvnDatabase, without: readonly string[]): RecoveryStep;
  renewClients(host: string, units: readonly string[]): RecoveryStep;
}

export function ovnSteps(ctx: ClusterContext): OvnSteps {
  return {
    start: startStep,
    restart: restartStep,
    join: (host) => joinStep(ctx, host),
    joinAnew: (host, database, into) => joinAnewStep(ctx, host, { database, ...into }),
    kick: kickStep,
    found: (host, database, without) =>
      foundStep(host, { database, without, address: raftAddress(ctx, host, database) }),
    renewClients: renewClientsStep,
  };
}

/** Not as a member joins: without a majority that would wait for a leader. */
function startStep(host: string, database: OvnDatabase): RecoveryStep {
  return {
    host,
    does: `start the ${NAME[database]} database of OVN`,
    script: {
      timeout: START_SECONDS + 30,
      text: startUnitScript({ name: databaseUnit(database), startTimeout: START_SECONDS }),
    },
  };
}

function restartStep(host: string, database: OvnDatabase): RecoveryStep {
  return {
    host,
    does: `restart the ${NAME[database]} database of OVN, which does not find the leader`,
    script: {
      timeout: START_SECONDS + 30,
      text: restartUnitScript({ name: databaseUnit(database), startTimeout: START_SECONDS }),
    },
  };
}

function joinStep(ctx: ClusterContext, host: string): RecoveryStep {
  const [step] = ovnCentralGroup(ctx).join?.(host) ?? [];
  if (step === undefined) throw new Error('members of the OVN databases have no way to join');
  return step;
}

function joinAnewStep(
  ctx: ClusterContext,
  host: string,
  { database, cluster, why }: { readonly database: OvnDatabase; readonly cluster: string; readonly why: string },
): RecoveryStep {
  const { file } = OVN_DATABASES[database];
  const join = joinScript(ctx, host, { databases: [database], cluster });
  return {
    host,
    does: `set the ${NAME[database]} database of OVN aside and rejoin the cluster`,
    destroys: `the ${NAME[database]} database on ${host} (${why}) is moved to ${file}.aside-<time>; ${KEPT_TEXT}`,
    script: {
      timeout: (join.timeout ?? 60) + 30,
      text: `${sh`file=${file}`}
timeout 20 systemctl stop ${databaseUnit(database)}.service </dev/null || systemctl kill --signal=KILL ${databaseUnit(database)}.service
[ ! -e "$file" ] || mv -T -- "$file" "$file.aside-${TIME}"
${PRUNE}
${join.text}`,
    },
  };
}

const PRUNE = `${PRUNE_KEPT}
prune_kept "$file.aside-"`;

/** Source: ovsdb-server(1), cluster/kick. The id is that of the lost server: one that joined at its address stays. */
function kickStep(
  on: string,
  database: OvnDatabase,
  gone: { readonly host: string; readonly id: string },
): RecoveryStep {
  const { schema } = OVN_DATABASES[database];
  return {
    host: on,
    does: `remove the member on ${gone.host} from the ${NAME[database]} database of OVN`,
    forgets: gone.host,
    destroys: `the member of the ${NAME[database]} database on ${gone.host} is removed: when it is back, it joins as a new one`,
    script: {
      timeout: 60,
      text: `${sh`timeout 10 ovn-appctl -t ${controlSocket(database)} cluster/kick ${schema} ${gone.id} </dev/null >&2`}
for i in $(seq 30); do
  # No answer is no proof that it is gone.
  case "$(${sh`timeout 5 ovn-appctl -t ${controlSocket(database)} cluster/status ${schema}`})" in
  *${sh`${`(${gone.id} at `}`}*) ;;
  *Servers:*) exit 0 ;;
  esac
  sleep 1
done
echo 'the member is still there' >&2; exit 1`,
    },
  };
}

/**
 * The copy of this host founds a new cluster. The old file gets a second name before it is replaced, so there is a
 * database here at every moment.
 */
function foundStep(
  host: string,
  options: { readonly database: OvnDatabase; readonly without: readonly string[]; readonly address: string },
): RecoveryStep {
  const { database, without, address } = options;
  const { file } = OVN_DATABASES[database];
  const gone = without.join(' and ') || 'the members that lost their data';
  return {
    host,
    does: `found the ${NAME[database]} database of OVN anew from this copy`,
    destroys: `changes of the ${NAME[database]} database that only ${gone} had are lost${database === 'nb' ? '; `neutron-ovn-db-sync-util` writes what Neutron knows again, and after it `octavia-ovn-db-sync-util` any load balancers' : '; northd and the hosts write it again'}`,
    script: {
      timeout: START_SECONDS + 150,
      text: `set -e
${sh`file=${file}`}
timeout 20 systemctl stop ${databaseUnit(database)}.service </dev/null || systemctl kill --signal=KILL ${databaseUnit(database)}.service
clean() {
  for each in "$file.new" "$file.standalone"; do rm -f -- "$each" "\${each%/*}/.\${each##*/}.~lock~"; done
}
clean
ovsdb-tool cluster-to-standalone "$file.standalone" "$file"
${sh`ovsdb-tool ${`--election-timer=${ELECTION_TIMER_MS}`} create-cluster "$file.new" "$file.standalone" ${address}`}
sync -- "$file.new"
ln -- "$file" "$file.aside-${TIME}"
# Members of the cluster before may come back and elect a leader of their own: this tells which one counts. And clients
# that run since before refuse a database whose log is shorter than the one they knew: this tells who they are.
printf '%s %s\\n' "$(date +%s)" "$(ovsdb-tool db-cid "$file.new")" >${birthFile(database)}
mv -T -- "$file.new" "$file"
clean
${PRUNE}
${startUnitScript({ name: databaseUnit(database), startTimeout: START_SECONDS })}`,
    },
  };
}

/** Source: ovn-controller(8), sb-cluster-state-reset. Flows stay as they are. */
function renewClientsStep(host: string, units: readonly string[]): RecoveryStep {
  return {
    host,
    does: `let ${units.join(', ')} read the new OVN databases`,
    script: {
      timeout: 60 + 120 * units.length,
      text: units
        .map((unit) =>
          unit === 'ovn-controller'
            ? 'timeout 10 ovn-appctl -t ovn-controller sb-cluster-state-reset'
            : `(\n${restartUnitScript({ name: unit, startTimeout: 90 })})`,
        )
        .join(' || exit 1\n'),
    },
  };
}
