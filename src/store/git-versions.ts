// Asks Git which versions a file of the operator's checkout has had. Read-only; without Git or a repository there are none.
// Manual: git-log(1), git-hash-object(1).
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { basename, dirname } from 'node:path';

/** Returns how many versions ago the checked-out branch last had a content in this file; Infinity if it never had. */
export function gitAges(file: string): (content: Uint8Array | undefined) => number {
  const args = ['log', '--topo-order', '--format=', '--raw', '--no-abbrev', '--diff-merges=first-parent'];
  const { status, stdout } = spawnSync('git', [...args, '--', basename(file)], {
    cwd: dirname(file),
    encoding: 'utf8',
    timeout: 20_000,
  });
  // Newest first: `:100644 100644 OLD NEW M\tPATH`.
  const ids = status === 0 ? stdout.split('\n').flatMap((line) => line.split(' ')[3] ?? []) : [];
  return (content) => {
    const age = content === undefined ? -1 : ids.indexOf(blobId(content));
    return age < 0 ? Infinity : age;
  };
}

function blobId(content: Uint8Array): string {
  return createHash('sha1').update(`blob ${content.length}\0`).update(content).digest('hex');
}
