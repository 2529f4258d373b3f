// The time that a long run still needs, from its pace so far.
import { formatDuration } from './text.ts';

/** Below this, neither the pace is known nor is anybody waiting. */
const LEAST_SECONDS = 5;

/** `, about 2 min left`, to follow a count. Empty until the pace is known. */
export function timeLeft(done: number, total: number, seconds: number): string {
  if (done === 0 || seconds < LEAST_SECONDS) return '';
  const left = ((total - done) * seconds) / done;
  const unit = left < 90 ? LEAST_SECONDS : 60;
  return `, about ${formatDuration(Math.max(1, Math.round(left / unit)) * unit)} left`;
}
