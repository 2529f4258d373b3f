// One timeline of what the console saw and of what was done to the cluster. Pure.
import { COMPONENTS } from '../components/registry.gen.ts';
import type { Happened, Happening } from '../console/contract/happened.ts';
import { incidentsOf } from '../operations/status/incidents.ts';
import type { Incident, WatchedChange } from '../operations/status/incidents.ts';
import type { Capability } from '../model/capability.ts';
import type { OperatorAct } from '../model/operator-act.ts';
import type { Doctor } from './doctor.ts';
import type { KnownRun } from './records.ts';

const MOST = 300;

export function happenedOf(
  changes: readonly WatchedChange[],
  runs: readonly KnownRun[],
  { said, found }: Pick<Doctor, 'said' | 'found'>,
): Happened {
  const all = [...incidentsOf(changes).map(seen), ...runs.map(done), ...found];
  return {
    doctor: said,
    watchedSince: changes.find(({ change }) => change === 'began')?.at ?? null,
    happenings: all.toSorted((a, b) => (a.at < b.at ? 1 : a.at > b.at ? -1 : 0)).slice(0, MOST),
  };
}

function seen({ kind, subject, what, alert, at, until, unseen }: Incident): Happening {
  const span = { at, until, unseen };
  switch (kind) {
    case 'away':
      return { kind, host: subject, reason: what[0] ?? '', by: what[1] ?? null, ...span };
    case 'ill': {
      const [component = ''] = what;
      const title = COMPONENTS.find(({ id }) => id === component)?.title ?? component;
      return { kind, host: subject, component, title, ...span };
    }
    case 'lost':
      return { kind, capabilities: what as Capability[], ...span };
    case 'act':
      return { kind, on: subject, act: what[0] as OperatorAct, by: what[1] ?? '', ...span };
    case 'alert': {
      const { summary = '', users = null, remedy = null, severe = false } = alert ?? {};
      return { kind, summary, users, remedy, severe, ...span };
    }
    case 'address':
      return { kind, name: subject, holders: [...what], ...span };
  }
}

function done({ id, command, typed, by, startedAt, seconds, result, changed, reason, twins }: KnownRun): Happening {
  const ended = new Date(Date.parse(startedAt) + seconds * 1000);
  return {
    kind: 'run',
    id,
    command,
    typed: typed ?? null,
    by: by ?? null,
    result,
    changed,
    reason: reason ?? null,
    twins,
    at: startedAt,
    until: result === 'running' || Number.isNaN(ended.getTime()) ? null : ended.toISOString(),
    unseen: false,
  };
}
