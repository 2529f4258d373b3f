// Before a run changes anything: would a bridge take an interface that the host itself needs? `check --hosts` says the
// same (checks/way-in.ts). What cannot be read stops nobody: the host takes such a change back by itself (engine/undo.ts).
import { cutOff } from '../../../checks/way-in.ts';
import { onHosts } from '../../../engine/parallel.ts';
import { wayIn } from '../../../facts/way-in.ts';
import { listed } from '../../../lib/text.ts';
import { hostNamed } from '../../../model/cluster.ts';
import { HastackError } from '../../../model/error.ts';
import type { Session } from '../../../remote/transport.ts';
import { parseFact } from '../../check/host-facts.ts';
import { hostNeeds } from '../../check/host-needs.ts';
import type { Run } from '../../../run/run.ts';

export async function requireWayIn(run: Run, sessions: ReadonlyMap<string, Session>): Promise<void> {
  const { cluster, deployed } = run.context;
  const needs = hostNeeds(cluster, deployed);
  const changed = [...sessions.keys()].filter((name) => run.desired.limit?.includes(name) !== false);
  const { done } = await onHosts(run.engine, changed, async (name) => {
    const [host, session, ports] = [hostNamed(cluster, name), sessions.get(name), needs.get(name)?.bridgePorts ?? []];
    if (host === undefined || session === undefined || ports.length === 0) return [];
    const carried = parseFact(wayIn, await session.run(wayIn.read(), run.engine.signal));
    return carried.known ? cutOff(host, ports, carried.state) : [];
  });
  const found = [...done].filter(([, hits]) => hits.length > 0);
  const [first] = found.flatMap(([, hits]) => hits);
  if (first === undefined) return;
  const others = found.slice(1).map(([name]) => name);
  throw new HastackError({
    code: 'refused',
    message: `${first.message}${others.length === 0 ? '' : ` The same on ${listed(others)}.`} Nothing was changed.`,
    hint: first.remediation,
    ...(run.input.positionOf === undefined ? {} : { at: run.input.positionOf(first.path) }),
  });
}
