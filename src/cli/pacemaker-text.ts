// What `status` says of Pacemaker: who decides, who runs what, and fencing.
import type { PacemakerOverview } from '../components/pacemaker/overview.ts';
import { plural } from '../lib/text.ts';
import { printable, shortList } from '../render/style.ts';
import { localTime } from './local-time.ts';

export function pacemakerText({ controller, quorate, nodes, fencing }: PacemakerOverview): readonly string[] {
  const { ready, by, lacks, last } = fencing;
  const states = [...new Set(nodes.map(({ state }) => state))].map(
    (state) => `${state}: ${shortList(nodes.filter((node) => node.state === state).map(({ host }) => host))}`,
  );
  return [
    `Pacemaker: DC ${controller ?? 'none'}${quorate ? '' : ', no quorum'}; ${states.join('; ')}`,
    ...holdersText(nodes),
    `fencing: ${ready ? `ready${by === undefined ? '' : ` (${by})`}` : `not ready: ${lacks.join('; ')}`}`,
    ...nodes
      .filter(({ state }) => quorate && state === 'unclean')
      .map(
        ({ host }) =>
          `not fenced yet: ${host}; if it stays so, power it off by hand, then hastack recover --without ${host}`,
      ),
    ...(last === null ? [] : [`last fenced: ${last.host} at ${localTime(last.at)}: ${last.why}`]),
  ].map((line) => printable(line));
}

/** By name only what no other host runs. */
function holdersText(nodes: PacemakerOverview['nodes']): readonly string[] {
  const busy = nodes.filter(({ runs }) => runs.length > 0);
  return busy.map(({ host, runs }) => {
    const alone = runs.filter((id) => !busy.some((other) => other.host !== host && other.runs.includes(id)));
    return `  ${host} runs ${plural(runs.length, 'resource')}${alone.length === 0 ? '' : `; only there: ${shortList(alone)}`}`;
  });
}
