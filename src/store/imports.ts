// Unfinished imports, one file each in `imports/` of the state directory, and the directories with their converted disks.
// The record is written before anything is created and removed last. Its random id marks the import's objects in the cloud.
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { mkdir, open, readdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { sha256Hex } from '../lib/hash.ts';
import { HastackError } from '../model/error.ts';
import { currentOwner, isOwnerGone } from './lock-owner.ts';
import { writePrivate } from './state-directory.ts';
import { readStateJson } from './state-json.ts';

const Stored = z.object({
  id: z.string().regex(/^[\da-f]{16}$/),
  /** Of the source and the options that decide what the disks become. */
  fingerprint: z.string(),
  started: z.number(),
  /** Each holds a scratch directory of this import. The last one is in use. */
  workDirs: z.array(z.string()),
  /** What virt-v2v found; recorded so that it need not run again once the disks are uploaded. */
  virtio: z.object({ disk: z.boolean(), net: z.boolean() }).optional(),
  owner: z.object({ pid: z.number(), started: z.string() }),
});

export type ImportRecord = Omit<z.infer<typeof Stored>, 'owner'>;

export function importFile(stateRoot: string, project: string, name: string): string {
  return join(stateRoot, 'imports', `${sha256Hex(`${project} ${name}`).slice(0, 16)}.json`);
}

/** Throws `lock-held` while another process works on it. */
export function readImport(file: string): ImportRecord | undefined {
  if (!existsSync(file)) return undefined;
  const { owner, ...record } = readStateJson(file, Stored, 'the import starts again and leaves its earlier volumes');
  if (owner.pid === process.pid || isOwnerGone(owner)) return record;
  throw new HastackError({
    code: 'lock-held',
    message: `process ${owner.pid} is running this import`,
    hint: 'wait for it to finish, or stop it',
  });
}

export function writeImport(file: string, record: ImportRecord): void {
  const { pid, started } = currentOwner('instance import');
  writePrivate(file, JSON.stringify({ ...record, owner: { pid, started } } satisfies z.infer<typeof Stored>));
}

/** With its scratch directories. */
export function removeImport(file: string, record: ImportRecord): void {
  for (const directory of scratchesOf(record)) rmSync(directory, { recursive: true, force: true });
  rmSync(file, { force: true });
}

/** A directory in the import's scratch space, filled by `fill` unless an earlier run has completed it. */
export async function filledOnce(
  record: ImportRecord,
  name: string,
  fill: (directory: string) => Promise<void>,
): Promise<string> {
  const places = scratchesOf(record).map((scratch) => join(scratch, name));
  const complete = places.find((place) => existsSync(place));
  if (complete !== undefined) return complete;
  const directory = places.at(-1) ?? name;
  const draft = `${directory}.${process.pid}.part`;
  for (const scratch of scratchesOf(record).filter((each) => existsSync(each)))
    for (const left of readdirSync(scratch).filter((each) => each.endsWith('.part')))
      rmSync(join(scratch, left), { recursive: true, force: true });
  await mkdir(draft, { recursive: true, mode: 0o700 });
  try {
    await fill(draft);
    // After a power cut the directory must not look complete.
    await Promise.all((await readdir(draft)).map(async (file) => sync(join(draft, file))));
    await rename(draft, directory);
    return directory;
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

export function removeFilled(record: ImportRecord, name: string): void {
  for (const scratch of scratchesOf(record)) rmSync(join(scratch, name), { recursive: true, force: true });
}

function scratchesOf({ id, workDirs }: ImportRecord): readonly string[] {
  return workDirs.map((directory) => join(directory, `hastack-import-${id}`));
}

async function sync(path: string): Promise<void> {
  const file = await open(path);
  try {
    await file.sync();
  } finally {
    await file.close();
  }
}
