// What `npm run layouts` prints during a rehearsal: every step's result, and the current activity during long steps.
const QUIET_MS = 30_000;

/**
 * @typedef {{ event: string, name?: string, ok?: boolean, seconds?: number, detail?: string, message?: string, what?: string }} RunEvent
 * @param {string} layout
 * @returns {(event: RunEvent) => void}
 */
export function progressPrinter(layout) {
  let printedAt = -Infinity;
  return (event) => {
    const text = stepText(event) ?? (Date.now() - printedAt >= QUIET_MS ? activityText(event) : undefined);
    if (text === undefined) return;
    console.log(`${layout}: ${text}`);
    printedAt = Date.now();
  };
}

/**
 * @param {RunEvent} event
 * @returns {string | undefined}
 */
function stepText({ event, name, ok, seconds = 0, detail = '' }) {
  if (event !== 'step-finished') return undefined;
  return `${ok ? '✓' : '✗'} ${name} ${Math.round(seconds)} s${detail === '' ? '' : `: ${detail}`}`;
}

/**
 * @param {RunEvent} event
 * @returns {string | undefined}
 */
function activityText({ event, message, what }) {
  if (event === 'waiting') return `… waiting for ${what}`;
  return event === 'note' ? `… ${message}` : undefined;
}
