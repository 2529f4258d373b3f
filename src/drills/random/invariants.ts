// Judges the four invariants of a random drill. Pure. An invariant holds only on positive evidence: without it the
// status is `not-observed`, which makes the drill inconclusive, or `not-applicable` where the spec rules it out.
import { grouped } from '../../lib/grouped.ts';
import { formatDuration, listed, plural } from '../../lib/text.ts';
import type { InvariantResult, PowerEvent, RoundResult } from '../../model/random-drill.ts';
import { isFencing, wronglyFenced } from './fencing.ts';
import type { Layout } from './layout.ts';
import { clockText, powerText } from './text.ts';
import { SAMPLE_SECONDS, type Sightings } from './watch.ts';

export interface Observations {
  readonly layout: Layout;
  readonly rounds: readonly RoundResult[];
  readonly seen: Sightings;
  /** Undefined if the BMCs' log could not be read. */
  readonly power: readonly PowerEvent[] | undefined;
}

type Finding = Omit<InvariantResult, 'name'>;

export function judgeInvariants(observations: Observations): readonly InvariantResult[] {
  return [
    { name: 'no-write-lost', ...writes(observations) },
    { name: 'no-instance-twice', ...instances(observations) },
    { name: 'no-healthy-host-fenced', ...fencing(observations) },
    { name: 'recovers-unattended', ...recovery(observations) },
  ];
}

function writes({ rounds }: Observations): Finding {
  const counts = rounds.flatMap(({ round, writes: all }) => all.map((count) => ({ round, ...count })));
  const losses = counts
    .filter(({ lost }) => lost > 0)
    .map(({ round, lost, acknowledged, kind, detail }) => {
      return `${lost} of ${acknowledged} ${kind} of round ${round} are missing${detail === undefined ? '' : ` (${detail})`}`;
    });
  if (losses.length > 0) return { status: 'violated', detail: losses.join('; ') };
  if (rounds.some((round) => round.writes.length === 0))
    return { status: 'not-observed', detail: 'not every round was read back' };
  const gap = counts.find(({ unread, acknowledged }) => unread !== undefined || acknowledged === 0);
  if (gap !== undefined)
    return {
      status: 'not-observed',
      detail: `${gap.kind} of round ${gap.round}: ${gap.unread ?? 'none was acknowledged'}`,
    };
  const totals = [...grouped(counts, ({ kind }) => kind)].map(
    ([kind, all]) => `${all.reduce((sum, { acknowledged }) => sum + acknowledged, 0)} ${kind}`,
  );
  const guests = counts.some(({ kind }) => kind === 'guest writes')
    ? ''
    : '; guest writes need compute hosts and Cinder';
  return { status: 'held', detail: `${listed(totals)} read back${guests}` };
}

function instances({ layout, seen }: Observations): Finding {
  const twice = [...seen.twice].map(([uuid, { at, hosts }]) => `${uuid} ran on ${listed(hosts)} at ${clockText(at)}`);
  if (twice.length > 0) return { status: 'violated', detail: twice.join('; ') };
  if (layout.compute.length < 2)
    return { status: 'not-applicable', detail: 'the spec has fewer than two compute hosts' };
  if (seen.blind.size > 0)
    return { status: 'not-observed', detail: `the processes of ${listed([...seen.blind])} could not be read` };
  if (seen.instances.size === 0) return { status: 'not-observed', detail: 'no instance was running' };
  const detail = `QEMU processes of ${plural(seen.instances.size, 'instance')} in ${seen.samples} samples, ${SAMPLE_SECONDS} s apart`;
  return { status: 'held', detail };
}

function fencing({ layout, rounds, power }: Observations): Finding {
  const wrong = wronglyFenced(layout, rounds, power ?? []);
  if (wrong.length > 0)
    return {
      status: 'violated',
      detail: wrong.map((each) => `${powerText(each)} at ${clockText(each.at)}`).join('; '),
    };
  if (layout.fenceable.length === 0) return { status: 'not-applicable', detail: 'the spec has no fencing' };
  if (power === undefined) return { status: 'not-observed', detail: 'the log of the BMCs could not be read' };
  const fenced = power.filter(isFencing).length;
  const detail =
    fenced === 0 ? 'no running host was fenced' : `${plural(fenced, 'fencing')}, each of a host with a fault`;
  return { status: 'held', detail };
}

function recovery({ rounds }: Observations): Finding {
  const waited = ({ healedAt, to }: RoundResult): number => to - healedAt;
  const open = rounds.find((round) => round.recovery !== 'healthy');
  if (open === undefined) {
    const longest = formatDuration(Math.max(...rounds.map(waited)));
    return { status: 'held', detail: `healthy after ${plural(rounds.length, 'round')}, each within ${longest}` };
  }
  const problems = open.problems.slice(0, 5).join('; ');
  if (open.recovery === 'unknown') return { status: 'not-observed', detail: `round ${open.round}: ${problems}` };
  return {
    status: 'violated',
    detail: `unhealthy ${formatDuration(waited(open))} after round ${open.round}: ${problems}`,
  };
}
