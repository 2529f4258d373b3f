// What runs on one server at a time: where the mirrored file system is. Pacemaker starts it there, behind the file system, and
// on the other server when this one is lost (mirror-cib.ts). hastack only says what is to run, and restarts what runs with an
// older configuration.
import type { Cluster } from '../../model/cluster.ts';
import type { ClusterContext, HostContext, MirroredContribution } from '../../model/component.ts';
import type { MemberGroup, MemberState } from '../../model/member-group.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { configFile } from '../../resources/config-file.ts';
import { pacemakerConfiguration } from '../../resources/pacemaker.ts';
import { runOnce } from '../../resources/run.ts';
import { movingUnit } from '../../resources/unit.ts';
import { STARTED_HERE } from './unit-agent.ts';
import { TRIES, resourceId, unitMarkup } from './mirror-cib.ts';
import { MIRROR_DIRECTORY, USERS_PROJECT } from './mirror-place.ts';

export function hasMirror(cluster: Pick<Cluster, 'services'>): boolean {
  return 'drbd' in cluster.services;
}

/** One member of the service works, on the mirrored file system, and the other host takes over with its data. */
export function isMirrored(cluster: Pick<Cluster, 'services'>, service: string): boolean {
  return hasMirror(cluster) && cluster.services[service]?.['mode'] === 'active-standby';
}

interface Directory {
  readonly name: string;
  readonly owner: string;
  readonly mode?: string;
  /** Users of the cloud fill it. */
  readonly ofUsers?: true;
  /** Fills it the first time: a script that is given the directory in `$new`, which takes its name when all is done. */
  readonly fill?: string;
}

/** A directory on the mirrored file system; made by the host that has it. */
export function mirroredDirectory({ name, owner, mode = '0750', ofUsers, fill = '' }: Directory): Resource {
  const path = `${MIRROR_DIRECTORY}/${name}`;
  return runOnce({
    name: `mirrored-${name}`,
    // Also while a restore is about to put it there.
    unless: sh`! mountpoint -q ${MIRROR_DIRECTORY} || [ -d ${path} ] || [ -e ${`${path}.restore.ready`} ]`,
    script: `${sh`new=${`${path}.new`}`}
rm -rf -- "$new"
${sh`install -d -o ${owner} -g ${owner} -m ${mode}`} -- "$new"
${ofUsers === true ? `chattr -p ${USERS_PROJECT} +P "$new"` : ''}
${fill}
${sh`sync -f ${MIRROR_DIRECTORY}; mv -T -- "$new" ${path}`}`,
  });
}

/**
 * For `ExecStartPre`. Debian numbers most users in the order in which their packages came, so the files that the other server
 * has written may be somebody else's here.
 */
export function takeOver({ name, owner }: Pick<Directory, 'name' | 'owner'>): string {
  const others = `( ! -user ${owner} -o ! -group ${owner} )`;
  return `+/usr/bin/find ${MIRROR_DIRECTORY}/${name} ${others} -execdir /usr/bin/chown --no-dereference ${owner}:${owner} {} +`;
}

/**
 * A unit that runs only where Pacemaker has started it: Debian's services want their database and broker on the same host, and
 * would start them while their data are exchanged. And never without the mirror, where it would begin with no data.
 */
export function mirroredUnit(ctx: HostContext, name: string, startTimeout: number): readonly Resource[] {
  return [
    configFile(ctx, {
      path: mirrorDropIn(name),
      format: 'systemd',
      tree: { Unit: { ConditionPathExists: `${STARTED_HERE}/${name}`, AssertPathIsMountPoint: MIRROR_DIRECTORY } },
    }),
    movingUnit(name, { startTimeout }),
  ];
}

export function mirrorDropIn(unit: string): string {
  return `/etc/systemd/system/${unit}.service.d/hastack-mirror.conf`;
}

/** A step on one host: Pacemaker starts the unit where the mirror is, after the units before it. */
export function runsWithMirror(ctx: ClusterContext, unit: string): readonly Resource[] {
  const wanted = mirroredUnits(ctx).find((each) => each.unit === unit);
  if (wanted === undefined) throw new Error(`no component contributed the unit ${unit}`);
  return [pacemakerConfiguration({ part: resourceId(unit), properties: {}, ...unitMarkup(ctx, wanted) })];
}

/** Each comes after those only that are on the mirror too: Galera is not. */
export function mirroredUnits(ctx: ClusterContext): readonly MirroredContribution[] {
  const all = ctx.contributions('mirrored');
  const isThere = (name: string): boolean => all.some(({ unit }) => unit === name);
  return all.map((each) => ({ ...each, after: (each.after ?? []).filter(isThere) }));
}

interface GroupOptions {
  readonly id: string;
  readonly hosts: readonly string[];
  /** In Pacemaker. */
  readonly resource: string;
  /** A script that succeeds when it answers on its host. */
  readonly answers: string;
  readonly startTimeout: number;
}

/** One member serves and the other stands by. Pacemaker starts them; here they are only waited for. */
export function mirroredGroup({ id, hosts, resource, answers, startTimeout }: GroupOptions): MemberGroup {
  return {
    id,
    hosts,
    kind: 'stateless',
    units: [],
    startTimeout,
    read: () => ({
      timeout: 20,
      text: `${locate(resource)}
if [ -z "$where" ]; then echo 'runs nowhere'
elif [ "$where" != "$(crm_node --name)" ]; then echo "stands by for $where"
elif (${answers}) >/dev/null 2>&1; then echo serves; else echo 'does not answer'; fi
`,
    }),
    parse: (_host, output) => parseMirrored(output),
    join: (host) => [
      { host, does: `wait until Pacemaker has started it`, script: awaitStart(id, { resource, startTimeout }) },
    ],
  };
}

/** `serves`, `stands by for srv2`, or what is wrong. */
function parseMirrored(output: string): MemberState {
  const detail = output.trim();
  const standsBy = detail.startsWith('stands by');
  return { trace: false, running: standsBy || detail === 'serves', detail, ...(standsBy ? { standsBy } : {}) };
}

/** For `status`: the check where it runs; elsewhere it says who has it. */
export function whereItRuns(unit: string, check: string): string {
  return `${locate(resourceId(unit))}
if [ -z "$where" ]; then echo 'runs nowhere'; false
elif [ "$where" != "$(crm_node --name)" ]; then echo "stands by for $where"
else
${check}
fi`;
}

/** Puts the host that has it into `$where`. */
function locate(resource: string): string {
  return `where=$(${sh`timeout 15 crm_resource --resource ${resource} --locate`} 2>/dev/null | sed -n 's/.* is running on: *\\([^ ]*\\).*/\\1/p' | head -n 1)`;
}

/** Earlier failures are forgotten first: Pacemaker would not try again where it has failed too often. */
function awaitStart(title: string, { resource, startTimeout }: Pick<GroupOptions, 'resource' | 'startTimeout'>) {
  return {
    timeout: startTimeout + 30,
    text: `${sh`timeout 20 crm_resource --cleanup --resource ${resource}`} >/dev/null 2>&1 || :
deadline=$(($(date +%s) + ${startTimeout})) pause=1
while :; do
  ${locate(resource)}
  [ -z "$where" ] || exit 0
  [ "$(date +%s)" -lt "$deadline" ] || break
  # It has given up on both servers.
  [ "$(${sh`attrd_updater --query --all --name ${`fail-count-${resource}#start_0`}`} 2>/dev/null | grep -c 'value="[${TRIES}-9I]')" -lt 2 ] || break
  # Each query runs Pacemaker's scheduler, which takes CPU time from the service that is starting.
  sleep "$pause"
  [ "$pause" -ge 5 ] || pause=$((pause + 1))
done
timeout 20 crm_mon --one-shot --exclude=all --include=failures,fencing-pending >&2 || :
${sh`echo ${`Pacemaker does not start ${title}`} >&2`}; exit 1
`,
  };
}

/**
 * For the section `Service` of what all others wait for. One of a pair does all that is done once, and may run instances too. On a
 * busy one the check of the balancer came too late, and the addresses left it.
 */
export function beforeOtherWork(cluster: Pick<Cluster, 'services'>): Readonly<Record<string, string>> {
  return hasMirror(cluster) ? { Nice: '-10' } : {};
}

/** Gives that priority to a unit, from when it next starts. */
export function priorityDropIn(ctx: HostContext, name: string, notifies: readonly string[] = []): readonly Resource[] {
  if (!hasMirror(ctx.cluster)) return [];
  const path = `/etc/systemd/system/${name}.service.d/hastack-priority.conf`;
  return [configFile(ctx, { path, format: 'systemd', tree: { Service: beforeOtherWork(ctx.cluster) }, notifies })];
}

/**
 * The same for the services that logins and evacuations wait for: after the database, but before the other clients, whose retries
 * slow RabbitMQ's start. They rank equally, or that start takes the CPU from logins.
 */
export function beforeClients(cluster: Pick<Cluster, 'services'>): Readonly<Record<string, string>> {
  return hasMirror(cluster) ? { Nice: '-5' } : {};
}
