// A primary component lives: the members outside of it are brought in, one at a time. Pure.
import type { HostView, RecoveryOptions, RecoveryStep, RecoveryVerdict } from '../../model/recovery.ts';
import { describeArrival, getsOn } from './arrival.ts';
import { copyOf, isUp, NO_CLUSTER } from './evidence.ts';
import type { GaleraEvidence } from './evidence.ts';
import { joinStep, overwriteStep, setAsideStep, stopStep } from './recovery-steps.ts';

type View = HostView<GaleraEvidence>;
type Read = Extract<View, { readonly read: true }>;
type Status = NonNullable<GaleraEvidence['status']>;

/** A view that has just changed is told by all members within a second. */
const AGREE_SECONDS = 10;
/** Nothing is set aside on one glance, not even what is plainly of another cluster. */
const GLANCE_SECONDS = 2;
/** A member that runs outside of the component for so long does not find in by itself. */
const STUCK_SECONDS = 30;
/** The copy is written beside the old data. */
const SPACE_FACTOR = 1.2;

export function joinPrimary(views: readonly View[], options: RecoveryOptions): RecoveryVerdict {
  const read = views.filter((view): view is Read => view.read);
  const primaries = read.flatMap(({ view }) => (view.status?.cluster === 'Primary' ? [view.status] : []));
  // The one that has applied the most: the others may lag behind by their queues.
  const [first] = primaries.toSorted((a, b) => b.committed - a.committed);
  if (first === undefined) throw new Error('no member is primary');
  const doubt = disagreement(read) ?? missingMembers(views);
  if (doubt !== undefined) {
    if (options.waited < AGREE_SECONDS) return { kind: 'wait', reason: doubt };
    return {
      kind: 'refuse',
      reason: doubt,
      hint: 'look at `hastack status` and the network between the members; two primary components must not be merged. A MariaDB that hangs is ended by `systemctl kill -s KILL mariadb`',
    };
  }
  const left = views.flatMap((view) => (view.read ? [] : [`${view.host} is not reached: ${view.reason}`]));
  const outside = read.filter(({ view }) => !isServing(view.status));
  if (outside.length === 0) return { kind: 'nothing-to-do', left };
  const dataKiB = Math.max(...read.map(({ view }) => (view.status?.cluster === 'Primary' ? view.dataKiB : 0)));
  const cachedFrom = primaries.flatMap((primary) => primary.cachedFrom ?? []);
  const component = { primary: first, cachedFrom: Math.min(...cachedFrom), dataKiB, waited: options.waited };
  const moves = outside.map((member) => bringIn(member, component));
  // Who is merely behind comes first: it takes seconds, and after hours it would need a full copy as well.
  const [step, ...more] = moves
    .flatMap((move) => ('step' in move ? [move.step] : []))
    .toSorted((a, b) => Number(a.destroys !== undefined) - Number(b.destroys !== undefined));
  const told = [...left, ...moves.flatMap((move) => ('left' in move ? [move.left] : []))];
  // Donors give one copy at a time: another member that seems stuck may only be waiting for its turn.
  const arriving = moves.flatMap((move) => ('wait' in move && move.getsOn === true ? [move.wait] : []));
  if (arriving.length > 0) return { kind: 'wait', reason: arriving.join('; '), getsOn: true };
  if (step !== undefined) return { kind: 'steps', steps: [step, ...more], warnings: [], left: told };
  const [wait] = moves.flatMap((move) => ('wait' in move ? [move.wait] : []));
  return wait === undefined ? { kind: 'nothing-to-do', left: told } : { kind: 'wait', reason: wait };
}

function isServing(status: Status | undefined): boolean {
  return status?.cluster === 'Primary' && (status.state === 'Synced' || status.state.startsWith('Donor'));
}

/** Members that call themselves primary must mean the same component: a thawed one still believes the old view. */
function disagreement(read: readonly Read[]): string | undefined {
  const told = read.flatMap(({ host, view }) => (view.status?.cluster === 'Primary' ? [{ host, ...view.status }] : []));
  const [first, ...others] = told;
  if (first === undefined) return undefined;
  const other = others.find(({ uuid, size }) => uuid !== first.uuid || size !== first.size);
  if (other !== undefined) {
    return `${first.host} and ${other.host} both say Primary, but not of the same component: ${told
      .map(({ host, uuid, size }) => `${host} sees ${size} members of ${uuid}`)
      .join(', ')}`;
  }
  return told.length > first.size ? `${told.length} members say Primary, of a component of ${first.size}` : undefined;
}

/**
 * A component cannot have more members than there are hosts that may run one. A member that was frozen still counts those
 * that stopped meanwhile, and nobody must join it on its word.
 */
function missingMembers(views: readonly View[]): string | undefined {
  const may = views.filter((view) => !view.read || isUp(view.view));
  const boaster = views.find((view) => view.read && (view.view.status?.size ?? 0) > may.length && isPrimary(view.view));
  if (boaster?.read !== true) return undefined;
  const down = views.filter((view) => !may.includes(view)).map(({ host }) => host);
  return `${boaster.host} counts ${boaster.view.status?.size ?? 0} members of its component, but ${down.join(', ')} have stopped`;
}

function isPrimary({ status }: GaleraEvidence): boolean {
  return status?.cluster === 'Primary';
}

type Move =
  | { readonly step: RecoveryStep }
  | { readonly wait: string; readonly getsOn?: true }
  | { readonly left: string };

interface Component {
  readonly primary: Status;
  /** The oldest transaction that any member can still send one by one; Infinity: none can send any. */
  readonly cachedFrom: number;
  readonly dataKiB: number;
  readonly waited: number;
}

function bringIn(member: Read, component: Component): Move {
  const { host, view } = member;
  const { primary, waited } = component;
  if (view.status?.cluster === 'Primary') return { wait: `${host} is ${view.status.state}` };
  if (isUp(view)) {
    // Who receives a full copy answers nothing, for as long as it takes.
    if (view.arrival !== undefined && getsOn(view.arrival))
      return { wait: `${host} ${describeArrival(view.arrival, component.dataKiB)}`, getsOn: true };
    if (view.arrival === undefined && waited < STUCK_SECONDS) return { wait: `${host} is joining` };
    return { step: view.arrival?.copied === undefined ? stopStep(host) : stopStep(host, 'whose SST is stuck') };
  }
  const copy = copyOf(view);
  if (copy === 'none') return { step: joinStep(host) };
  // When InnoDB does not tell, the file at least says which cluster it was.
  const uuid = copy === 'unknown' ? (view.grastate?.uuid ?? NO_CLUSTER) : copy.uuid;
  const ahead = typeof copy === 'object' && copy.uuid === primary.uuid ? copy.seqno - primary.committed : 0;
  if (copy !== 'unknown' && uuid === primary.uuid && ahead <= 0)
    return { step: catchUpStep(member, copy.seqno, component) };
  // Who seems to be ahead may only have applied sooner what the running cluster has received too.
  const patience = typeof copy === 'object' && uuid !== primary.uuid ? GLANCE_SECONDS : AGREE_SECONDS;
  if (waited < patience) return { wait: `${host} seems not to belong to the running cluster` };
  const why =
    copy === 'unknown'
      ? 'their position cannot be read'
      : ahead > 0
        ? `${ahead} transactions that the running cluster does not have`
        : `position ${copy.seqno} of another cluster, ${uuid}`;
  const obstacle = whyNotBeside(view, component);
  return obstacle === undefined
    ? { step: setAsideStep(host, why) }
    : { left: `${host}: ${obstacle}, then run recover again; its data: ${why}` };
}

/**
 * One that is merely behind gets what it misses. When that is no longer to be had it gets a full copy; its own is kept
 * where there is room: the running one may prove to be damaged.
 */
function catchUpStep({ host, view }: Read, seqno: number, component: Component): RecoveryStep {
  const { primary } = component;
  if (seqno >= primary.committed || seqno >= oldestSent(component)) return joinStep(host);
  const why = `${primary.committed - seqno} transactions behind, too many for an incremental transfer (IST)`;
  const obstacle = whyNotBeside(view, component);
  return obstacle === undefined ? setAsideStep(host, why) : overwriteStep(host, `${why}, and ${obstacle}`);
}

/**
 * Galera does not count on the oldest 1/128 of what is cached, a million transactions at most, because they may be gone
 * before they are sent. Twice that here: the cluster goes on writing until the member asks. Source: gcs_group.cpp, safety_gap.
 */
function oldestSent({ primary, cachedFrom }: Component): number {
  if (cachedFrom === Infinity) return Infinity;
  return cachedFrom + 2 * Math.min(Math.floor((primary.committed - cachedFrom) / 128), 2 ** 20);
}

/** Why the old data cannot stay beside a full copy. */
export function whyNotBeside(
  { freeKiB, mounted }: GaleraEvidence,
  { dataKiB }: Pick<Component, 'dataKiB'>,
): string | undefined {
  if (mounted === true) return 'its data directory is a file system of its own: move what is in it away by hand';
  const neededKiB = dataKiB * SPACE_FACTOR;
  if (freeKiB >= neededKiB) return undefined;
  const gib = (kib: number): string => (kib / 1024 / 1024).toFixed(1);
  return `an SST beside its old data needs ${gib(neededKiB)} GiB, ${gib(freeKiB)} GiB are free: make room (older ones are in /var/lib/mysql.aside-*)`;
}
