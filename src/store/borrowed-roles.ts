// Roles that the administrator holds only for the duration of a run. Keystone cannot mark a role assignment, so each is
// recorded in `borrowed-roles/` of the state directory: one file per role and process, so that runs never share a file.
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { sha256Hex } from '../lib/hash.ts';
import { currentOwner, isOwnerGone } from './lock-owner.ts';
import type { ProcessOwner } from './lock-owner.ts';
import { writePrivate } from './state-directory.ts';
import { readStateJson } from './state-json.ts';

/** Ids in Keystone. */
export interface Assignment {
  readonly project: string;
  readonly user: string;
  readonly role: string;
}

export interface BorrowedRole {
  readonly assignment: Assignment;
  readonly file: string;
  /** The process that borrowed it has ended. */
  readonly abandoned: boolean;
}

const Stored = z.object({
  assignment: z.object({ project: z.string(), user: z.string(), role: z.string() }),
  pid: z.number(),
  started: z.string(),
});

const DIRECTORY = 'borrowed-roles';

export function borrowedRoles(stateRoot: string): readonly BorrowedRole[] {
  const directory = join(stateRoot, DIRECTORY);
  return (existsSync(directory) ? readdirSync(directory) : [])
    .filter((name) => /^[0-9a-f]+\.json$/.test(name))
    .map((name) => {
      const file = join(directory, name);
      const stored = readStateJson(file, Stored, "the administrator may keep a temporary role in a user's project");
      return { assignment: stored.assignment, file, abandoned: isOwnerGone(stored) };
    });
}

export function recordBorrowed(
  stateRoot: string,
  assignment: Assignment,
  { pid, started }: Pick<ProcessOwner, 'pid' | 'started'> = currentOwner(''),
): BorrowedRole {
  const text = JSON.stringify({ assignment, pid, started } satisfies z.infer<typeof Stored>);
  const file = join(stateRoot, DIRECTORY, `${sha256Hex(text)}.json`);
  writePrivate(file, text);
  return { assignment, file, abandoned: false };
}

export function forgetBorrowed({ file }: BorrowedRole): void {
  rmSync(file, { force: true });
}
