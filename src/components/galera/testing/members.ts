// Galera members as `recover` reads them, and what it decides, in one line per step.
import type { HostView, RecoveryVerdict } from '../../../model/recovery.ts';
import type { GaleraEvidence } from '../evidence.ts';
import { decideGalera } from '../recovery-decision.ts';

export const A = '6b1c2d7e-c673-11f0-9d5e-0a1b2c3d4e5f';
export const B = '7c2d3e8f-c673-11f0-9d5e-0a1b2c3d4e5f';
export const NONE = '00000000-0000-0000-0000-000000000000';
export const HOSTS = ['ctl1', 'ctl2', 'ctl3'];
const addresses = new Map(HOSTS.map((host, index) => [host, `10.0.0.${index + 1}`]));

export type View = HostView<GaleraEvidence>;

export const blank: GaleraEvidence = {
  unit: 'inactive',
  process: false,
  primaryPeers: [],
  livePeers: [],
  dataKiB: 200_000,
  freeKiB: 10_000_000,
};

/** After a power cut: grastate.dat tells nothing, InnoDB does. */
export function stopped(seqno: number, uuid = A, extra: Partial<GaleraEvidence> = {}): GaleraEvidence {
  return { ...blank, grastate: { uuid, seqno: -1, safe: false }, recovered: { uuid, seqno }, ...extra };
}

export function runs(cluster: string, extra: Partial<NonNullable<GaleraEvidence['status']>> = {}): GaleraEvidence {
  const status = { cluster, state: 'Synced', size: 3, uuid: A, committed: 100, cachedFrom: 1, members: [], ...extra };
  return { ...blank, unit: 'active', process: true, status };
}

export const read = (...members: readonly GaleraEvidence[]): readonly View[] =>
  members.map((view, index) => ({ host: HOSTS[index] ?? '', read: true, view }));
export const away = (host: string, power: 'on' | 'off' | 'unknown'): View => ({
  host,
  read: false,
  reason: 'no route',
  power,
});

export function decide(views: readonly View[], without: readonly string[] = [], waited = 0): RecoveryVerdict {
  return decideGalera({ addresses }, views, { without, waited });
}

/** `steps ctl3 start…`, `refuse …`: what it comes to, in one line per step. */
export function told(verdict: RecoveryVerdict): readonly string[] {
  if (verdict.kind === 'steps') return verdict.steps.map(({ host, does }) => `${host} ${does}`);
  if (verdict.kind === 'refuse') return [`refuse: ${verdict.reason}`];
  return verdict.kind === 'wait' ? [`wait: ${verdict.reason}`] : ['nothing', ...verdict.left];
}

export const START = 'bootstrap the cluster from this member';
export const FRESH = `${START}, under a new UUID`;
export const JOIN = 'join the running cluster';
export const ASIDE = 'set its data aside and rejoin by SST';
export const STOP = 'stop MariaDB, which serves nothing';
