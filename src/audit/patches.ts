// The patches of findings as one unified diff, for `patch -p0` or `git apply --unidiff-zero -p0`.
// Without lines of context, since those may hold passwords. Only printed; nothing here writes a file. Pure.
import { UNTESTED, destructiveMark } from '../model/remedy.ts';
import type { AuditFinding } from './finding.ts';
import type { Patch } from './rule.ts';

export function patchText(findings: readonly AuditFinding[]): string {
  const patches = findings.flatMap(({ patch }) => patch ?? []);
  const files = [...new Set(patches.map(({ file }) => file))].toSorted();
  return files
    .map((file) => {
      let shift = 0;
      const own = patches.filter((patch) => patch.file === file).toSorted((a, b) => a.line - b.line);
      const hunks = onePerLine(own).map((patch) => {
        const after = patch.after.split('\n');
        const removed = patch.insert === true ? 0 : 1;
        const from = patch.line + shift + (patch.insert === true ? 1 : 0);
        shift += after.length - removed;
        const head = `@@ -${patch.line},${removed} +${from},${after.length} @@`;
        return [head, ...(removed === 0 ? [] : [`-${patch.before}`]), ...after.map((line) => `+${line}`)].join('\n');
      });
      return `--- ${file}\n+++ ${file}\n${hunks.join('\n')}\n`;
    })
    .join('');
}

/** How many findings the diff mends, and how it is applied: `patch` refuses absolute names unless it starts at /. */
export function applyPatch(findings: readonly AuditFinding[]): string {
  const patches = findings.flatMap(({ patch }) => patch ?? []);
  if (patches.length === 0)
    return 'no finding can be mended by a patch: hastack audit without --fix says what to write';
  const how = patches.some(({ file }) => file.startsWith('/')) ? 'patch -p1 -d /' : 'patch -p0';
  const risky = findings.filter(({ patch, destructive }) => patch !== undefined && destructive !== undefined);
  const marks = new Set(risky.map((each) => `${destructiveMark(each)}see hastack audit --explain ${each.rule}\n`));
  return `${[...marks].join('')}The patch is ${UNTESTED}.\n${patches.length} of ${findings.length} findings can be mended by this patch; to apply it: | ${how}`;
}

/**
 * Two patches of one line would be against different texts. What only adds to its end is put together; otherwise the
 * first one wins, and the next run gives the other.
 */
function onePerLine(patches: readonly Patch[]): readonly Patch[] {
  const byLine = new Map<number, Patch>();
  for (const patch of patches) {
    const known = byLine.get(patch.line);
    const before = patch.before.trimEnd();
    const adds = known !== undefined && known.before === patch.before && patch.after.startsWith(`${before} `);
    if (known === undefined) byLine.set(patch.line, patch);
    else if (adds && known.after.startsWith(`${before} `))
      byLine.set(patch.line, { ...known, after: `${known.after}${patch.after.slice(before.length)}` });
  }
  return [...byLine.values()];
}
