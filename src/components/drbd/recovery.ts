// How a pair of servers with mirrored disks is brought back. Pacemaker does it by itself as a rule; here is what it waits for,
// and what only the operator can say: that a lost server is off, and that the older disk will do.
//
// Pacemaker is told, and acts: nothing is mounted, promoted by hand for good, or started behind its back. Data that both have
// written while they were apart are never thrown away here.
// Manuals: stonith_admin(8), crm_resource(8); DRBD 8.4 user's guide, "Manual split brain recovery"
import type { ClusterContext, MirroredContribution } from '../../model/component.ts';
import type { HostView, Recovery, RecoveryOptions, RecoveryStep, RecoveryVerdict } from '../../model/recovery.ts';
import { sh } from '../../remote/shell.ts';
import { startUnitScript } from '../../resources/unit-scripts.ts';
import { resourceId } from '../shared/mirror-cib.ts';
import { letStart } from '../shared/mirror-halt.ts';
import { MIRROR, MIRROR_FILES } from '../shared/mirror-place.ts';
import { parseMirror, READ_MIRROR } from './evidence.ts';
import type { ClusterEvidence, MirrorEvidence } from './evidence.ts';
import { reservePromotion } from './fence-constraint.ts';

type View = HostView<MirrorEvidence>;
type ReadView = Extract<View, { readonly read: true }>;
type Unit = Pick<MirroredContribution, 'unit'>;

/** From the first wait on, for one comes after the other when all was off: it is asked 20 s for members that are on their way. */
const PATIENCE_SECONDS = { pacemaker: 90, majority: 120, fencing: 150, mount: 300 } as const;

export function mirrorRecovery(ctx: ClusterContext): Recovery<MirrorEvidence> {
  const units = ctx.contributions('mirrored');
  return {
    id: 'drbd',
    hosts: ctx.members('drbd').map(({ name }) => name),
    read: () => READ_MIRROR,
    parse: (_host, output) => parseMirror(output),
    decide: (views, options) => ({ ...decideMirror(units, views, options), evidence: views.flatMap(told) }),
  };
}

function told(view: View): readonly string[] {
  if (!view.read) return [];
  const { drbd } = view.view;
  const says =
    drbd === undefined ? 'does not run' : `${drbd.connection}, disk ${drbd.disk}, that of the other ${drbd.peerDisk}`;
  return [`${view.host}: DRBD: ${says}`];
}

export function decideMirror(
  units: readonly Unit[],
  views: readonly View[],
  options: RecoveryOptions,
): RecoveryVerdict {
  const read = views.flatMap((view) => (view.read ? [view] : []));
  const [idle] = read.filter(({ view }) => view.cluster === undefined);
  const seen =
    read.find(({ view }) => view.cluster?.quorate === true) ?? read.find(({ view }) => view.cluster !== undefined);
  if (idle !== undefined) {
    return waits(options, 'pacemaker', `Pacemaker on ${idle.host} starts`) ?? one(startPacemaker(idle.host));
  }
  const cluster = seen?.view.cluster;
  if (seen === undefined || cluster === undefined) {
    return refuse('neither server of the pair can be reached', 'switch one of them on');
  }
  if (!cluster.quorate) return withoutQuorum({ seen, views, options });
  const [unclean] = cluster.unclean;
  if (unclean !== undefined) return notKnownToBeOff(unclean, { seen, views, options });
  if (cluster.maintenance) {
    return refuse(
      'Pacemaker is in maintenance mode (maintenance-mode)',
      'crm_attribute --name maintenance-mode --delete',
    );
  }
  if (cluster.resources.get(MIRROR_FILES)?.runs !== true) return notMounted({ seen, views, options });
  return startUnits(units, { seen, cluster, read, options });
}

interface Situation {
  /** Whose Pacemaker is asked and told. */
  readonly seen: ReadView;
  readonly views: readonly View[];
  readonly options: RecoveryOptions;
}

/** Pacemaker fences nobody without quorum, so only the operator can release a suspended primary. */
function withoutQuorum({ seen, views, options }: Situation): RecoveryVerdict {
  const { suspended, newest = seen.host } = seen.view;
  const lost = suspended === true && newest === seen.host ? views.find((view) => !view.read)?.host : undefined;
  if (lost !== undefined && options.without.includes(lost)) {
    const script = { timeout: 60, text: `drbdadm resume-io ${MIRROR}` };
    return {
      ...one({ host: seen.host, does: `resume writes without ${lost}`, script }),
      warnings: [`if ${lost} is still running, it can take over, and writes made on ${seen.host} from now on are lost`],
    };
  }
  const resume =
    lost === undefined ? '' : `. To resume writes now, power ${lost} off and run \`hastack recover --without ${lost}\``;
  return (
    waits(options, 'majority', 'Pacemaker has no quorum yet') ??
    refuse(
      'Pacemaker has no quorum: it starts nothing',
      `bring the other server or the quorum device back: one is enough${resume}`,
    )
  );
}

/** Nothing of a lost server is started elsewhere before it is known to be off: both would write. */
function notKnownToBeOff(lost: string, { seen, views, options }: Situation): RecoveryVerdict {
  const view = views.find(({ host }) => host === lost);
  const known = view?.read === false && (view.power === 'off' || options.without.includes(lost));
  const confirm: RecoveryStep = {
    host: seen.host,
    does: `tell Pacemaker that ${lost} is off`,
    script: { timeout: 60, text: sh`timeout 50 stonith_admin --confirm ${lost}` },
  };
  if (known && options.without.includes(lost)) {
    return {
      ...one(confirm),
      warnings: [`if ${lost} runs after all, both servers write, and what one of them wrote is lost`],
    };
  }
  return (
    waits(options, 'fencing', `Pacemaker has not fenced ${lost} yet`) ??
    (known
      ? one(confirm)
      : refuse(
          `Pacemaker cannot fence ${lost}, so nothing fails over`,
          `power it off by hand, then \`hastack recover --without ${lost}\``,
        ))
  );
}

function notMounted({ seen, views, options }: Situation): RecoveryVerdict {
  const read = views.flatMap((view) => (view.read ? [view] : []));
  const apart = standAlone(read);
  const away = views.find((view) => !view.read)?.host;
  if (apart !== undefined && away === undefined) return refuse(apart, '`hastack status` shows the cause and the fix');
  const disk = seen.view.drbd?.disk;
  const stale = seen.view.newest === away;
  if (away === undefined || disk === undefined || (disk === 'UpToDate' && !stale)) {
    return (
      waits(options, 'mount', 'Pacemaker mounts the DRBD file system') ??
      one({
        host: seen.host,
        does: 'have Pacemaker try again to mount the DRBD file system',
        script: { timeout: 60, text: 'timeout 50 crm_resource --cleanup >/dev/null' },
      })
    );
  }
  const older = stale
    ? `the disk of ${seen.host} is older than that of ${away}, which continued alone after replication broke`
    : `the disk of ${seen.host} may be older than that of ${away} (${disk})`;
  const usable = disk === 'Consistent' || disk === 'Outdated' || disk === 'UpToDate';
  if (usable && options.without.includes(away)) return one(takeOlder(seen, away));
  return (
    waits(options, 'majority', `${away} is away, and ${older}`) ??
    refuse(older, `switch ${away} on${usable ? `; if it is lost for good: \`hastack recover --without ${away}\`` : ''}`)
  );
}

/** DRBD calls it up to date from then on, and Pacemaker promotes it like any other. */
function takeOlder({ host, view }: ReadView, lost: string): RecoveryStep {
  const commands = [
    reservePromotion(host),
    ...(view.drbd?.disk === 'UpToDate' ? [] : [`drbdadm primary --force ${MIRROR}`, `drbdadm secondary ${MIRROR}`]),
    'crm_resource --cleanup >/dev/null',
  ];
  return {
    host,
    does: `go on with the disk of ${host}`,
    destroys: `what only ${lost} has written`,
    script: { timeout: 120, text: commands.join(' && ') },
  };
}

interface Mounted extends Pick<Situation, 'seen' | 'options'> {
  readonly cluster: ClusterEvidence;
  readonly read: readonly ReadView[];
}

/** What Pacemaker was told to leave stopped, by a restore that was cut or by somebody, or has given up. */
function startUnits(units: readonly Unit[], { seen, cluster, read, options }: Mounted): RecoveryVerdict {
  const down = units.flatMap((unit) => {
    const state = cluster.resources.get(resourceId(unit.unit));
    return state === undefined || state.runs ? [] : [{ ...unit, ...state }];
  });
  const [first] = down;
  const apart = standAlone(read);
  if (first === undefined) return { kind: 'nothing-to-do', left: apart === undefined ? [] : [apart] };
  const half = read.flatMap(({ view }) => view.halfRestored);
  if (half.length > 0) {
    return refuse(`a restore was cut while ${half.join(', ')} was exchanged`, 'run the same `hastack restore` again');
  }
  const stopped = down.filter(({ toldToStop }) => toldToStop);
  if (stopped.length > 0) return one(startStep(seen.host, stopped, 'which it was told to leave stopped'));
  const unmanaged = down.find(({ managed }) => !managed);
  if (unmanaged !== undefined) {
    const id = resourceId(unmanaged.unit);
    return refuse(
      `${unmanaged.unit} is unmanaged in Pacemaker`,
      `crm_resource --resource ${id} --meta --delete-parameter is-managed`,
    );
  }
  if (down.some(({ starts }) => starts)) return { kind: 'wait', reason: `${first.unit} starts` };
  return (
    waits(options, 'mount', `Pacemaker starts ${first.unit}`) ??
    one(startStep(seen.host, down, 'which it has given up'))
  );
}

function startStep(host: string, units: readonly Unit[], why: string): RecoveryStep {
  return {
    host,
    does: `have Pacemaker start ${units.map(({ unit }) => unit).join(', ')}, ${why}`,
    script: { timeout: 60 + 60 * units.length, text: letStart(units) },
  };
}

function startPacemaker(host: string): RecoveryStep {
  const script = { timeout: 210, text: startUnitScript({ name: 'pacemaker', startTimeout: 180 }) };
  return { host, does: 'start Pacemaker, which does not run', script };
}

function standAlone(read: readonly ReadView[]): string | undefined {
  const alone = read.find(({ view }) => view.drbd?.connection === 'StandAlone');
  return alone === undefined ? undefined : 'the disks are not mirrored: DRBD has dropped the connection (StandAlone)';
}

function one(step: RecoveryStep): Extract<RecoveryVerdict, { readonly kind: 'steps' }> {
  return { kind: 'steps', steps: [step], warnings: [], left: [] };
}

function refuse(reason: string, hint: string): RecoveryVerdict {
  return { kind: 'refuse', reason, hint };
}

/** Undefined: it had its time. */
function waits({ waited }: RecoveryOptions, patience: keyof typeof PATIENCE_SECONDS, reason: string) {
  return waited < PATIENCE_SECONDS[patience] ? ({ kind: 'wait', reason } as const) : undefined;
}
