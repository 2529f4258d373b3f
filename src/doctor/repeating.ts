// Marks errors that are still being written when the logs end, so that they are never reported as over. Pure.
import { grouped } from '../lib/grouped.ts';
import type { LogSpan } from './endings.ts';
import type { Episode } from './episodes.ts';

const LEAST_LINES = 3;
/** A shorter burst is one event, however many lines it has. */
const LEAST_SPAN_MS = 90_000;

export function withRepeats(episodes: readonly Episode[], logs: readonly LogSpan[]): readonly Episode[] {
  const logsOf = grouped(logs, ({ host }) => host);
  const open = episodes.filter(
    ({ signature, over, last }) => signature.severity !== 'info' && over === undefined && last !== undefined,
  );
  const kinds = [...grouped(open, ({ signature, host }) => `${signature.id}\0${host ?? ''}`).values()];
  const repeating = new Set(kinds.filter((kind) => stillRepeats(kind, logsOf.get(kind[0]?.host) ?? logs)).flat());
  return episodes.map((episode) => (repeating.has(episode) ? { ...episode, repeating: true } : episode));
}

/** Its silence at the end of the logs is within twice its mean interval. */
function stillRepeats(kind: readonly Episode[], logs: readonly LogSpan[]): boolean {
  const last = latest(kind);
  const lines = kind.reduce((sum, { count }) => sum + count, 0);
  const lasting = kind.some((each) => each.last === last && last - (each.first ?? last) >= LEAST_SPAN_MS);
  if (lines < LEAST_LINES || (!lasting && kind.length < LEAST_LINES)) return false;
  const interval = lasting ? LEAST_SPAN_MS : (last - (kind[0]?.first ?? last)) / (kind.length - 1);
  return latest(logs) - last <= 2 * interval;
}

function latest(spans: readonly { readonly last: number | undefined }[]): number {
  return spans.reduce((most, { last = 0 }) => Math.max(most, last), 0);
}
