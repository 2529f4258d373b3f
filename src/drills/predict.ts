// What the failure model says a probe will see: pure, from the rules the components state.
//
// A rule counts when its component is on the probe's way and its instance is hit: the virtual address and HAProxy
// only on the host that holds the VIP; Galera for statements that commit whichever member fails (the others wait
// until it is evicted), for reads only when it is the writer; the mirrored disks of a pair likewise; services behind
// HAProxy on any host, as every host takes its share of the requests; RabbitMQ for the member that leads the queue. What
// happens side by side does not add up: the slowest counts.
//
// A probe measures the longest time in which nothing succeeds. While one of several servers does not answer, requests
// that meet the others do: so a shared service costs this figure nothing at best, all of its interruption at worst.
import type { DrillFaultKind, ProbeName, ProbeResult } from '../model/drill.ts';
import { interruptionOf, type FailureRule, type FaultKind, type Interruption } from '../model/failure.ts';
import { addSeconds, NO_TIME, seconds, slowest, type Seconds } from '../model/seconds.ts';

/** By the name of the process, each with the hosts that it is on. */
export type FailureRules = ReadonlyMap<string, FailureRule & { readonly hosts?: readonly string[] }>;

export interface PredictedFault {
  readonly kind: DrillFaultKind;
  /** Component whose process is failed; absent: the host. */
  readonly component?: string | undefined;
  /** The hosts that are hit: what does not run there is not. Absent: everything may. */
  readonly hosts?: readonly string[];
  /** The VIP that users come through. That of the database may be elsewhere. */
  readonly holdsVip: boolean;
  readonly isWriter: boolean;
  /** The writer holds the VIP of the database itself: no balancer is between it and its clients. */
  readonly ownDatabaseVip?: boolean;
  readonly leadsQueue?: boolean;
  /** The router of the probed instance is active there. */
  readonly routes?: boolean;
  /** The probed instance runs there. */
  readonly carriesInstance?: boolean;
  /** It is started on another host, as soon as the board of its own has said that it is off. */
  readonly evacuates?: boolean;
}

/** Galera, or the one of a pair and the disks below it. */
const DATABASE: readonly string[] = ['galera', 'mariadb', 'drbd'];

const DISKS: readonly string[] = ['ceph-osd', 'mirror-share'];

const WAY: Readonly<Record<ProbeName, readonly string[]>> = {
  'http-get': ['keepalived', 'haproxy', 'keystone', 'mariadb'],
  'token-validate': ['keepalived', 'haproxy', 'keystone', ...DATABASE, 'memcached'],
  'token-issue': ['keepalived', 'haproxy', 'keystone', ...DATABASE],
  'mariadb-set': ['keepalived', 'haproxy', ...DATABASE],
  'rabbitmq-publish': ['rabbitmq'],
  'dashboard-session': ['keepalived', 'haproxy', 'horizon', ...DATABASE, 'memcached'],
  'instance-disk': DISKS,
  'instance-records': DISKS,
  'instance-ping': ['openvswitch', 'ovn-gateway', 'neutron-l3'],
  'instance-tcp': ['openvswitch', 'ovn-gateway', 'neutron-l3'],
  'instance-balanced': ['openvswitch', 'ovn-gateway'],
  // They share a network: no router is on their way.
  'instance-between': ['openvswitch'],
  // Nothing states what the loss of one of its many steps costs.
  'instance-boot': [],
  'desktop-echo': ['desktops'],
  // Ceph's OSDs are on its way only behind the RADOS Gateway, which this table cannot say.
  'object-set': [],
  control: [],
};

const ENTRANCE: readonly string[] = ['keepalived', 'haproxy'];
/** One member does the work, or each waits for all: there is no other server to meet. */
const ALONE: readonly string[] = [...DATABASE, 'rabbitmq', 'ovn-gateway', 'neutron-l3', 'desktops', ...DISKS];

const MODEL_KIND: Readonly<Record<DrillFaultKind, FaultKind | 'unnoticed' | 'unknown'>> = {
  'host-power-off': 'host-power',
  'process-killed': 'process-killed',
  'unit-stopped': 'process-stopped',
  'unit-restarted': 'process-stopped',
  // Out of the load balancers before it stops: nobody is there to notice.
  'unit-drained-stopped': 'unnoticed',
  'unit-frozen': 'process-frozen',
  'nic-cut': 'nic-cut',
  'host-isolated': 'host-isolated',
  'disk-failed': 'disk-failed',
  // The rules say nothing of these: the limits of the drills alone judge them.
  // Clients of the minority wait until it pauses, which is another time than the eviction that the rules state.
  partition: 'unknown',
  'partition-one-way': 'unknown',
  'packet-loss': 'unknown',
  'vip-deleted': 'unknown',
  'certificate-expired': 'unknown',
  'disk-full': 'unknown',
  'split-brain': 'unknown',
  'host-reboot': 'unknown',
  'power-cut': 'unknown',
  'vip-claimed': 'unknown',
  'resolvers-dead': 'unknown',
  'clock-jump': 'unknown',
  'memory-exhausted': 'unknown',
  disturbances: 'unknown',
  'live-migration': 'unknown',
};

/** undefined: a component on the way is hit and states nothing, so nothing is known. */
export function predict(rules: FailureRules, fault: PredictedFault, probe: ProbeName): Seconds | undefined {
  const kind = MODEL_KIND[fault.kind];
  if (kind === 'unnoticed' || probe === 'control') return NO_TIME;
  if (kind === 'unknown' || WAY[probe].length === 0) return undefined;
  // With a host, a screen may lose the database, the broker and its desktop too: no one rule states that.
  if (probe === 'desktop-echo' && fault.component === undefined) return undefined;
  if (probe.startsWith('instance-') && fault.carriesInstance === true && fault.component === undefined) {
    // Unless it is started elsewhere it is away until its host is back, which is no time of the model.
    const elsewhere =
      fault.evacuates === true && probe === 'instance-ping' && interruptionBy(rules, 'instance-ha', kind);
    return elsewhere ? sumOf(elsewhere) : undefined;
  }
  let total = NO_TIME;
  for (const component of WAY[probe]) {
    const hosts = rules.get(component)?.hosts;
    if (fault.hosts !== undefined && hosts !== undefined && !fault.hosts.some((host) => hosts.includes(host))) continue;
    if (!isHit(component, fault, probe) || (!rules.has(component) && fault.component === undefined)) continue;
    const interruption = interruptionBy(rules, component, kind);
    if (!interruption) {
      if (fault.component === component) return undefined;
      continue;
    }
    const handedOver = handoverBy(rules.get(component), fault, kind);
    const sum = slowest(sumOf(interruption), handedOver === undefined ? NO_TIME : sumOf(handedOver));
    const all = isShared(component, hosts) ? seconds(0, 0, sum.high) : sum;
    total = slowest(total, isUncertain(component, fault, probe) ? seconds(0, all.expected, all.high) : all);
  }
  return total;
}

/** What the component states, else what whoever watches over it does: Keepalived over HAProxy. */
function interruptionBy(rules: FailureRules, component: string, kind: FaultKind): Interruption | undefined {
  const rule = rules.get(component);
  const own = rule && interruptionOf(rule, kind);
  return own ?? (component === 'haproxy' ? rules.get('keepalived')?.watches?.[kind] : undefined);
}

/** Where one member takes the writes, only its loss hands anything over. */
function handoverBy(
  rule: FailureRule | undefined,
  { isWriter }: PredictedFault,
  kind: FaultKind,
): Interruption | undefined {
  if (rule?.handover === undefined || (rule.writer !== undefined && !isWriter)) return undefined;
  return interruptionOf({ interruption: rule.handover }, kind);
}

function sumOf({ terms }: Interruption): Seconds {
  return terms.reduce((all, term) => addSeconds(all, term.seconds), NO_TIME);
}

/** A shared machine holds any measurement up for so long, seconds: more and the control probe voids the attempt. */
const NOISE = 0.1;

/**
 * On which side of the predicted range the measurement is, if it is outside. A probe that sends every p seconds sees
 * an interruption up to p shorter or longer than it is.
 */
export function outsidePrediction(
  { predicted, periodSeconds }: Pick<ProbeResult, 'predicted' | 'periodSeconds'>,
  measuredSeconds: number,
): 'below' | 'above' | undefined {
  if (predicted === null) return undefined;
  if (measuredSeconds > predicted.high + periodSeconds + NOISE) return 'above';
  return measuredSeconds < predicted.low - periodSeconds ? 'below' : undefined;
}

function isHit(component: string, fault: PredictedFault, probe: ProbeName): boolean {
  if (fault.component !== undefined && fault.component !== component) return false;
  if (ENTRANCE.includes(component)) {
    // Where the writer holds a VIP of its own, whoever needs the database waits until that has moved too.
    const moves = fault.ownDatabaseVip === true && fault.isWriter && WAY[probe].includes('galera');
    if (component === 'keepalived' && moves) return true;
    return fault.holdsVip && !(probe === 'mariadb-set' && fault.ownDatabaseVip === true);
  }
  if (component === 'rabbitmq') return fault.leadsQueue === true;
  if (component === 'ovn-gateway' || component === 'neutron-l3') return fault.routes === true;
  if (component === 'mariadb' || component === 'mirror-share') return fault.isWriter;
  if (component === 'galera') return probe === 'mariadb-set' || fault.isWriter;
  return true;
}

/** Of several servers one does not answer; requests that meet the others do. */
function isShared(component: string, hosts: readonly string[] | undefined): boolean {
  return ![...ENTRANCE, ...ALONE].includes(component) && hosts?.length !== 1;
}

/** Perhaps the probe does not come through it at all. */
function isUncertain(component: string, { ownDatabaseVip, holdsVip }: PredictedFault, probe: ProbeName): boolean {
  // What is read is in memory as a rule; what is written waits until the lost disk is given up.
  if (component === 'drbd') return probe !== 'mariadb-set';
  // It asks no database, but all threads may be waiting for one that is away for so long.
  if (component === 'mariadb' && probe === 'http-get') return true;
  // A token that was validated before is found in the cache: the database may not be asked.
  if (probe === 'token-validate') return DATABASE.includes(component) || (ENTRANCE.includes(component) && !holdsVip);
  // The VIP of the database is another one, and may be on the same host or not.
  return ENTRANCE.includes(component) && probe === 'mariadb-set' && ownDatabaseVip !== true;
}
