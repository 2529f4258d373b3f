// Pacemaker and Corosync as the mover of VIPs and of services that run once, and the pair with mirrored disks.
// A lost host must be fenced before anything of it is started elsewhere; without a majority nothing is started at all.
// Manuals: corosync.conf(5), https://clusterlabs.org/projects/pacemaker/doc/, https://linbit.com/drbd-user-guide/
import { serviceHosts } from '../../model/cluster.ts';
import { atLeast, majority } from '../../model/failure.ts';
import type { FailureRule, FaultKind, Interruption, Need, PlacedRule, Term } from '../../model/failure.ts';
import { thirdParty } from '../../model/mirror.ts';
import { SHARE_TIMES, shareAddress } from '../../model/mirror-share.ts';
import { seconds } from '../../model/seconds.ts';
import { interruption, placed, textOption } from './context.ts';
import type { RuleContext } from './context.ts';

const ADD_FENCING =
  'a bmc for every host, so that a lost one can be fenced: hosts: { srv1: { bmc: { kind: redfish, address: ... } } }';

export function pacemaker(ctx: RuleContext): readonly PlacedRule[] {
  const votes = [...new Set([...ctx.hosts, ...arbiters(ctx)])];
  return [quorum(ctx, votes), ...('keepalived' in ctx.cluster.services ? [] : [vipMover(ctx)])];
}

function arbiters(ctx: RuleContext): readonly string[] {
  return serviceHosts(ctx.cluster, 'qdevice');
}

/** Members and quorum device vote. Two without one: `two_node` gives either the right to go on once the other is fenced. */
function quorum(ctx: RuleContext, votes: readonly string[]): PlacedRule {
  const pair = votes.length === 2;
  const need: Need = pair ? atLeast(1) : majority;
  return {
    ...placed(
      ctx,
      { id: 'pacemaker', title: 'Pacemaker' },
      {
        needs: need,
        // Two rings: only a host that lost both is lost.
        usesAny: ['management', 'internal'],
        interruption: {},
        survives: ['process-killed'],
        improve: 'a third vote: a small host with the role arbiter as quorum device',
      },
    ),
    hosts: votes,
  };
}

function vipMover(ctx: RuleContext): PlacedRule {
  return placed(
    ctx,
    { id: 'vip-mover', title: 'Pacemaker IPaddr2' },
    {
      ...takeover(ctx, {
        name: 'the address is taken and announced',
        seconds: seconds(0.2, 0.5, 2),
        source: 'ocf:heartbeat:IPaddr2',
      }),
      passive: true,
      requires: ['pacemaker'],
      uses: ['internal'],
    },
  );
}

/** One of two, started elsewhere after fencing; no data of its own that would have to be mirrored. */
export function singleUnderPacemaker(
  ctx: RuleContext,
  named: { readonly id: string; readonly title: string },
  step: Term,
): PlacedRule {
  return placed(ctx, named, {
    ...takeover(ctx, step),
    requires: ['pacemaker'],
    uses: ['internal'],
    survives: ['process-killed'],
  });
}

/** What a service costs that Pacemaker starts elsewhere: notice, fence, then the steps that bring it up. */
function takeover(ctx: RuleContext, ...steps: readonly Term[]): FailureRule {
  const gone = interruption(...lostHost(ctx), ...headStart(ctx), ...steps);
  const monitored = interruption(
    { name: 'the monitor sees it', seconds: seconds(0, 5, 30), source: 'op monitor interval (10 s), timeout' },
    ...steps,
  );
  return {
    needs: atLeast(1),
    serves: 'one',
    fenced: true,
    interruption: {
      'host-power': gone,
      'host-isolated': gone,
      'disk-failed': gone,
      'nic-cut': interruption(...lostLink(ctx), ...steps),
      'process-killed': monitored,
      'process-frozen': monitored,
    },
    improve: ADD_FENCING,
  };
}

function headStart({ cluster, fencingDelay: delay }: RuleContext): readonly Term[] {
  if (!('drbd' in cluster.services) || thirdParty(cluster) !== undefined) return [];
  return [
    {
      name: 'without a quorum device, the secondary waits before it fences the primary',
      seconds: seconds(delay, delay, delay),
      source: 'priority-fencing-delay, a quarter of bmc.timeout',
    },
  ];
}

const TOKEN = 3;
const TOKEN_PER_NODE = 0.65;
const CONSENSUS = 1.2;

function lostHost(ctx: RuleContext): readonly Term[] {
  const token = TOKEN + Math.max(0, serviceHosts(ctx.cluster, 'pacemaker').length - 2) * TOKEN_PER_NODE;
  const declared = Number((token * (1 + CONSENSUS)).toFixed(2));
  return [
    {
      name: 'Corosync declares the silent host lost',
      seconds: seconds(declared, declared, declared + 0.1),
      source: 'corosync.conf token, token_coefficient, consensus',
    },
    ...(arbiters(ctx).length === 0 ? [] : [THIRD_VOTE]),
    FENCED,
  ];
}

/** It gives up a host 6 s after it last heard it, sooner than Corosync does. */
const THIRD_VOTE: Term = {
  name: 'the quorum device gives its vote',
  seconds: seconds(0, 0.1, 1),
  source: 'corosync.conf device timeout, corosync-qnetd(8) dpd_interval_coefficient',
};

const FENCED: Term = {
  name: 'the host is fenced and known to be off',
  seconds: seconds(2, 5, 20),
  source: 'fence agent; op timeout',
};

const SILENT_MIRROR: Term = {
  name: 'DRBD misses the other server, and writes wait',
  seconds: seconds(1, 3, 5),
  source: 'drbd.conf ping-int, ping-timeout',
};

/** Where the mirror has a network of its own it goes on, and the services are stopped in good order. */
function lostLink({ cluster: { uses } }: RuleContext): readonly Term[] {
  if (uses.replication !== uses.internal) {
    return [
      {
        name: 'only one server still reaches the quorum device',
        seconds: seconds(10, 15, 20),
        source: 'ocf:pacemaker:ping, op monitor interval (5 s), dampen (10 s)',
      },
      { name: 'the services end on the other one', seconds: seconds(2, 10, 60), source: 'systemd, MariaDB' },
    ];
  }
  return [
    SILENT_MIRROR,
    {
      name: 'only one server still reaches the quorum device',
      seconds: seconds(8, 8, 12),
      source: 'fence-peer; ocf:pacemaker:ping, op monitor interval (5 s)',
    },
    FENCED,
  ];
}

const MIRROR: readonly Term[] = [
  {
    name: 'DRBD outdates the lost peer',
    seconds: seconds(1, 7, 10),
    source: 'drbd.conf fence-peer, ocf:linbit:drbd notify; measured 7 s',
  },
  {
    name: 'the mirror is promoted and mounted',
    seconds: seconds(1, 3, 10),
    source: 'ocf:linbit:drbd, ocf:heartbeat:Filesystem',
  },
];
const DATABASE: Term = {
  name: 'MariaDB replays its log and starts',
  seconds: seconds(2, 5, 30),
  source: 'innodb_log_file_size',
};

/** The group of a pair: mirror, file system, and what is started on it, one after the other. */
export function drbd(ctx: RuleContext): readonly PlacedRule[] {
  const alone = interruption(...lostHost(ctx), {
    name: 'writes go on: DRBD learns that nobody can use the lost mirror',
    seconds: seconds(0, 1, 3),
    source: 'drbd.conf fence-peer: the handler asks every second',
  });
  const apart = interruption(SILENT_MIRROR, {
    name: 'writes go on: Pacemaker lets nobody use the mirror that is cut off',
    seconds: seconds(0.5, 1, 3),
    source: 'drbd.conf fence-peer',
  });
  const withoutDisk = interruption({
    name: 'if it is that of the primary, the services move to the server that has a disk',
    seconds: seconds(0, 25, 60),
    source: 'ocf:linbit:drbd adjust_master_score; measured 27 s',
  });
  return [
    placed(
      ctx,
      { id: 'drbd', title: 'mirrored file system' },
      {
        ...takeover(ctx, ...MIRROR),
        passive: true,
        requires: ['pacemaker', 'drbd-mirror', 'mirror-link'],
      },
    ),
    link(ctx),
    ...(shareAddress(ctx.cluster) === undefined ? [] : [share(ctx)]),
    placed(
      ctx,
      { id: 'drbd-mirror', title: 'mirrored disks' },
      {
        // Without its own disk the primary reads and writes that of the other one.
        needs: atLeast(1),
        passive: true,
        dataDisk: true,
        uses: ['replication'],
        interruption: { 'host-power': alone, 'nic-cut': apart, 'disk-failed': withoutDisk },
        survives: ['nic-cut', 'network-down'],
        improve: 'a RAID 1 under each mirror: a failed disk then costs nobody anything',
      },
    ),
  ];
}

/** Guests of the other server wait for their disks, and get no error. */
function share(ctx: RuleContext): PlacedRule {
  const served: Term = {
    name: 'the NFS server starts, and its clients find it',
    seconds: seconds(1, SHARE_TIMES.lease / 2, SHARE_TIMES.grace),
    source: 'nfs.conf lease-time, grace-time; ocf:heartbeat:IPaddr2',
  };
  return placed(
    ctx,
    { id: 'mirror-share', title: 'disks of instances on the mirror' },
    {
      ...takeover(ctx, ...MIRROR, served),
      passive: true,
      requires: ['pacemaker', 'drbd'],
      uses: ['storage'],
      capabilities: ['disk-io'],
    },
  );
}

/** When the server that serves loses its link, somebody else must say so: the other one only knows that it hears nothing. */
function link(ctx: RuleContext): PlacedRule {
  const third = thirdParty(ctx.cluster);
  const others = third === undefined ? [] : [third];
  const rule = placed(
    ctx,
    { id: 'mirror-link', title: 'the link of the server that has the mirror' },
    {
      needs: atLeast(1),
      passive: true,
      uses: ['internal'],
      interruption: {},
      survives: others.length === 0 ? ['host-power', 'host-isolated', 'disk-failed'] : [],
      improve: 'a bond over two switches; with a quorum device (a host with the role arbiter) the services also move',
    },
  );
  return { ...rule, hosts: [...ctx.hosts.slice(0, 1), ...others] };
}

export function mariadb(ctx: RuleContext): readonly PlacedRule[] {
  return [
    standby(ctx, { id: 'mariadb', title: 'MariaDB', requires: ['pacemaker', 'drbd'], vip: 'internal' }, [
      ...MIRROR,
      DATABASE,
    ]),
  ];
}

/** Services of which one runs, with the data: RabbitMQ and Glance of a pair. */
export function activeStandby(ctx: RuleContext): readonly PlacedRule[] | undefined {
  const started = STANDBY[ctx.service];
  if (started === undefined) return undefined;
  const vip = textOption(ctx, 'vip') ?? started.vip;
  return [standby(ctx, { ...started, id: ctx.service, vip }, [...MIRROR, DATABASE, ...started.steps])];
}

/** Cinder's, of a pair whose volumes are on an NFS server: it owns them, so only one runs. */
export function movingVolumeService(ctx: RuleContext): PlacedRule {
  const named = { id: 'cinder-volume', title: 'Cinder volume service', vip: 'internal' };
  const hosts = serviceHosts(ctx.cluster, 'drbd');
  return standby({ ...ctx, hosts }, { ...named, requires: ['pacemaker', 'drbd', 'database', 'messaging'] }, [
    ...MIRROR,
    DATABASE,
    { name: 'Cinder starts it', seconds: seconds(3, 6, 30), source: 'cinder-volume.service' },
  ]);
}

interface Standby {
  readonly id: string;
  readonly title: string;
  readonly requires: readonly string[];
  readonly vip: string;
}

function standby(
  ctx: RuleContext,
  { id, title, requires, vip, ...rest }: Standby & Partial<FailureRule>,
  steps: readonly Term[],
): PlacedRule {
  const own = steps.at(-1);
  const rule = takeover(ctx, ...steps);
  const restarted = interruption(
    { name: 'the monitor sees it', seconds: seconds(0, 5, 30), source: 'op monitor interval (10 s), timeout' },
    ...(own === undefined ? [] : [own]),
  );
  const inPlace: Readonly<Partial<Record<FaultKind, Interruption>>> = {
    'process-killed': restarted,
    'process-frozen': restarted,
  };
  return placed(
    ctx,
    { id, title },
    {
      ...rule,
      ...rest,
      requires,
      vip,
      uses: ['internal'],
      interruption: { ...rule.interruption, ...inPlace },
      // Started again where it was.
      survives: ['process-killed', 'process-frozen'],
    },
  );
}

const STANDBY: Readonly<
  Record<string, Omit<Standby, 'id'> & { readonly steps: readonly Term[] } & Partial<FailureRule>>
> = {
  rabbitmq: {
    title: 'RabbitMQ',
    requires: ['pacemaker', 'drbd'],
    vip: 'internal',
    steps: [
      { name: 'RabbitMQ starts', seconds: seconds(4, 8, 30), source: 'rabbitmq-server start; clients reconnect' },
    ],
  },
  glance: {
    title: 'Glance',
    requires: ['pacemaker', 'keystone', 'database', 'drbd', 'image-store'],
    vip: 'public',
    capabilities: ['images'],
    steps: [{ name: 'Glance starts', seconds: seconds(2, 4, 15), source: 'glance-api.service' }],
  },
};
