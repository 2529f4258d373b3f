// What one Galera member holds and says, for `recover`. One script per host; it changes nothing.
//
// The position is asked of InnoDB (galera_recovery) and only while no mariadbd runs: after a power cut grastate.dat says
// -1 on every member, and InnoDB's position was right in every repetition. Each member also tells which peers answer
// as primary, because a primary component may live where the operator's machine cannot reach it.
import program from '#programs/galera/evidence.sh';
import { fill } from '../../lib/fill.ts';
import { TELL_ARRIVAL, parseArrival } from './arrival.ts';
import type { Arrival } from './arrival.ts';
import { GALERA_PORT } from './my-cnf.ts';
import { READ_POSITION, RECOVERY_SECONDS } from './position.ts';
import { CHECK_PORT } from './settings.ts';

export const NO_CLUSTER = '00000000-0000-0000-0000-000000000000';

export interface Position {
  readonly uuid: string;
  readonly seqno: number;
}

export interface PrimaryView {
  /** `view_id` as it stands in gvwstate.dat. */
  readonly id: string;
  /** Galera's own id of this member, and those of all members of the view. */
  readonly me: string;
  readonly members: readonly string[];
}

export interface GaleraEvidence {
  /** ActiveState of mariadb.service. */
  readonly unit: string;
  readonly process: boolean;
  /** That process was told to start a new cluster. */
  readonly founds?: boolean;
  /** It starts, and its server lives. */
  readonly arrival?: Arrival;
  /** What the running server says; absent when it does not run or does not answer. */
  readonly status?: {
    readonly cluster: string;
    readonly state: string;
    readonly size: number;
    readonly uuid: string;
    readonly committed: number;
    /** The oldest transaction that it can still send one by one; absent: it has none. */
    readonly cachedFrom?: number;
    /** Addresses of the members it sees, without ports. */
    readonly members: readonly string[];
  };
  readonly grastate?: Position & { readonly safe: boolean };
  /** The last primary component it belonged to; gone after an orderly stop. */
  readonly lastView?: PrimaryView;
  /** InnoDB's position; `failed` when it could not be read, absent when it was not asked. */
  readonly recovered?: Position | 'failed' | 'none';
  /** Addresses of peers that answered it as members of a primary component. */
  readonly primaryPeers: readonly string[];
  /** Addresses of peers whose Galera port accepts a connection, whatever they say. */
  readonly livePeers: readonly string[];
  readonly dataKiB: number;
  readonly freeKiB: number;
  /** The data directory is a file system of its own: it cannot be renamed. */
  readonly mounted?: true;
}

export interface Peer {
  /** Where its check answers; it is known by this one. */
  readonly address: string;
  /** Where Galera listens. */
  readonly member: string;
}

export function readEvidence(peers: readonly Peer[]): { readonly text: string; readonly timeout: number } {
  return {
    timeout: RECOVERY_SECONDS + 60,
    text: fill(program.trimEnd(), {
      READ_POSITION,
      CHECK_PORT,
      GALERA_PORT,
      LOOK_AT_PEERS: peers.map(({ address, member }) => `look ${address} ${member} &`).join('\n'),
      TELL_ARRIVAL,
    }),
  };
}

/** Lines: `unit inactive`, `process`, `status wsrep_cluster_size\t3`, `grastate seqno -1`, `recovered UUID:17`, … */
export function parseEvidence(output: string): GaleraEvidence {
  const lines = output.split('\n');
  const words = (head: string): readonly (readonly string[])[] =>
    lines.filter((line) => line.startsWith(`${head} `)).map((line) => line.slice(head.length + 1).split(/[ \t]+/));
  const one = (head: string): string => words(head)[0]?.[0] ?? '';
  const status = new Map(words('status').map(([name = '', value = '']) => [name, value]));
  const grastate = new Map(words('grastate').map(([name = '', value = '']) => [name, value]));
  const uuid = grastate.get('uuid');
  const lastView = parseView(words('view'));
  const recovered = parseRecovered(one('recovered'));
  const arrival = parseArrival(lines);
  return {
    unit: one('unit') || 'unknown',
    process: lines.includes('process'),
    ...(lines.includes('founds') ? { founds: true } : {}),
    ...(arrival === undefined ? {} : { arrival }),
    ...(status.size === 0 ? {} : { status: parseStatus(status) }),
    ...(uuid === undefined
      ? {}
      : {
          grastate: {
            uuid,
            seqno: Number(grastate.get('seqno') ?? -1),
            safe: grastate.get('safe_to_bootstrap') === '1',
          },
        }),
    ...(lastView === undefined ? {} : { lastView }),
    ...(recovered === undefined ? {} : { recovered }),
    primaryPeers: words('peer').flatMap(([address = '', code]) => (code === '200' ? [address] : [])),
    livePeers: words('alive').flatMap(([address = '']) => address),
    dataKiB: Number(one('data')) || 0,
    freeKiB: Number(one('free')) || 0,
    ...(lines.includes('mounted') ? { mounted: true } : {}),
  };
}

function parseStatus(status: ReadonlyMap<string, string>): NonNullable<GaleraEvidence['status']> {
  const cachedFrom = Number(status.get('wsrep_local_cached_downto') ?? -1);
  return {
    cluster: status.get('wsrep_cluster_status') ?? '',
    state: status.get('wsrep_local_state_comment') ?? '',
    size: Number(status.get('wsrep_cluster_size')) || 0,
    uuid: status.get('wsrep_cluster_state_uuid') ?? NO_CLUSTER,
    committed: Number(status.get('wsrep_last_committed') ?? -1),
    ...(cachedFrom < 0 ? {} : { cachedFrom }),
    members: (status.get('wsrep_incoming_addresses') ?? '').split(',').map((each) => each.replace(/:\d+$/, '')),
  };
}

function parseView(words: readonly (readonly string[])[]): PrimaryView | undefined {
  const of = (name: string): readonly string[] =>
    words.filter(([head]) => head === name).map(([, ...rest]) => rest.join(' '));
  const [me] = of('my_uuid');
  const [id] = of('view_id');
  if (me === undefined || id === undefined) return undefined;
  return { id, me, members: of('member').map((line) => line.split(' ')[0] ?? '') };
}

function parseRecovered(text: string): GaleraEvidence['recovered'] {
  if (text === '') return undefined;
  if (text === 'none' || text === 'failed') return text;
  const [uuid = NO_CLUSTER, seqno = '-1'] = text.split(':');
  return { uuid, seqno: Number(seqno.split(',')[0]) };
}

/** What a stopped member holds: a position, nothing at all, or something that cannot be told. */
export function copyOf(member: GaleraEvidence): Position | 'none' | 'unknown' {
  const { recovered, grastate } = member;
  if (recovered === 'none') return 'none';
  if (typeof recovered === 'object' && recovered.uuid !== NO_CLUSTER) return recovered;
  // An orderly stop writes the position; a running or killed server leaves -1.
  if (grastate !== undefined && grastate.uuid !== NO_CLUSTER && grastate.seqno >= 0) return grastate;
  // InnoDB answered that it never was in a cluster; or a full copy was being received when the power went.
  if (typeof recovered === 'object') return 'none';
  if (recovered === 'failed' && grastate?.uuid === NO_CLUSTER) return 'none';
  return 'unknown';
}

/** It runs, or is about to. */
export function isUp({ process, unit }: GaleraEvidence): boolean {
  return process || !['inactive', 'failed'].includes(unit);
}

/** One line for people. */
export function describeEvidence(host: string, member: GaleraEvidence): string {
  const { status, grastate } = member;
  const copy = copyOf(member);
  const parts = [
    status !== undefined
      ? `runs, ${status.cluster}, ${status.state}, sees ${status.members.join(' ') || 'nobody'} (${status.size}) of ${status.uuid}, committed ${status.committed}`
      : member.process
        ? `mariadbd runs and does not answer (${member.unit})`
        : `stopped (${member.unit})`,
    ...(member.process || status !== undefined ? [] : [copyText(copy)]),
    ...(grastate === undefined
      ? []
      : [`grastate.dat ${grastate.uuid}:${grastate.seqno}${grastate.safe ? ', safe to bootstrap' : ''}`]),
    ...(member.lastView === undefined ? [] : [`last primary component had ${member.lastView.members.length} members`]),
    ...(member.primaryPeers.length === 0 ? [] : [`reaches a primary member at ${member.primaryPeers.join(', ')}`]),
  ];
  return `${host}: ${parts.join('; ')}`;
}

function copyText(copy: Position | 'none' | 'unknown'): string {
  if (copy === 'none') return 'holds no copy';
  return copy === 'unknown' ? 'its position cannot be read' : `position ${copy.seqno} of cluster ${copy.uuid}`;
}
