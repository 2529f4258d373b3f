// How `audit` and `doctor` label their advice, in every output format.

export const UNTESTED = 'model-written, untested';

/** `tested` says what was run on a real service, and where the evidence is. */
export function remedyStatus({ tested }: { readonly tested?: string }): string {
  return tested === undefined ? UNTESTED : `model-written; run on a real service: ${tested}`;
}

/** What precedes a step, with the space after it; empty for a step that puts nothing at risk. */
export function destructiveMark({ destructive }: { readonly destructive?: string }): string {
  return destructive === undefined ? '' : `[DESTRUCTIVE: ${destructive}] `;
}
