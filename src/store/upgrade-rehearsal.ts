// The result of the last `upgrade --rehearse`, in the state directory of the real cloud (docs/reference/formats.md).
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { writeAtomically } from './atomic-write.ts';

const FILE = 'upgrade-rehearsal.json';

const Rehearsal = z.object({
  to: z.string(),
  at: z.string(),
  backup: z.string(),
  packages: z.record(z.string(), z.string()).readonly(),
  migrations: z.array(z.object({ name: z.string(), seconds: z.number() })).readonly(),
  apiGaps: z.record(z.string(), z.number()).readonly(),
  failure: z.string().optional(),
});
export type Rehearsal = z.infer<typeof Rehearsal>;

export function keepRehearsal(stateRoot: string, rehearsal: Rehearsal): void {
  mkdirSync(stateRoot, { recursive: true, mode: 0o700 });
  writeAtomically(join(stateRoot, FILE), `${JSON.stringify(rehearsal, null, 2)}\n`);
}

/** A damaged file counts as none: the rehearsal can be repeated. */
export function lastRehearsal(stateRoot: string): Rehearsal | undefined {
  const path = join(stateRoot, FILE);
  try {
    return existsSync(path) ? Rehearsal.parse(JSON.parse(readFileSync(path, 'utf8'))) : undefined;
  } catch {
    return undefined;
  }
}
