// hastack init --from-packstack, --from-kolla: a spec from the files of another deployer, with what to put in oneself, what
// has no counterpart, and what was a fault there by the rules of the audit.
import { dirname, resolve } from 'node:path';
import { HastackError, formatPosition } from '../model/error.ts';
import type { Finding } from '../model/finding.ts';
import type { SourceFile } from '../sources/source-file.ts';
import type { FoundCloud, Lost } from '../spec/import/found.ts';

export interface ImportFlags {
  readonly fromPackstack?: string;
  readonly fromKolla?: string;
  readonly inventory?: string;
  readonly output?: string;
}

export interface Imported {
  readonly from: FoundCloud['deployer'];
  readonly text: string;
  readonly edits: readonly { readonly line: number; readonly what: string }[];
  readonly withoutCounterpart: readonly Lost[];
  readonly faults: readonly (Finding & { readonly title: string })[];
}

/** Undefined: no flag asks for it. */
export async function importedSpec(flags: ImportFlags, cwd: string): Promise<Imported | undefined> {
  const { fromPackstack, fromKolla, inventory, output } = flags;
  if (fromPackstack === undefined && fromKolla === undefined) {
    if (inventory !== undefined) throw misused('--inventory has no effect without --from-kolla', 'add --from-kolla');
    return undefined;
  }
  const { kollaFiles, readNamed } = await import('./init-import-files.ts');
  if (fromPackstack !== undefined) {
    if (fromKolla !== undefined || inventory !== undefined)
      throw misused('--from-packstack takes one file', 'leave --from-kolla and --inventory out');
    const answers = await readNamed(fromPackstack, cwd);
    const { readPackstack } = await import('../spec/import/packstack.ts');
    return imported(readPackstack(answers.text, answers.path), { ...answers, location: '/packstack-answers.txt' });
  }
  if (fromKolla === undefined || inventory === undefined)
    throw misused(
      '--from-kolla also needs the inventory, which lists the hosts',
      'add --inventory FILE, as for `kolla-ansible -i FILE`',
    );
  const [globals, hosts] = [await readNamed(fromKolla, cwd), await readNamed(inventory, cwd)];
  const { readKolla } = await import('../spec/import/kolla.ts');
  const spec = output === undefined || output === '-' ? cwd : dirname(resolve(cwd, output));
  const files = await kollaFiles(globals, hosts, { cwd, spec });
  const found = readKolla(files);
  return imported(
    { ...found, lost: [...files.unread, ...found.lost] },
    { ...globals, location: '/etc/kolla/globals.yml' },
  );
}

async function imported(found: FoundCloud, file: SourceFile): Promise<Imported> {
  if (found.hosts.length === 0)
    throw misused(
      `${file.path} names no host`,
      `is it a file of ${found.deployer}? Its answers or inventory name the servers`,
    );
  const [{ editsIn, foundText }, { Estate }, { audit }, { RULE_FAMILIES }] = await Promise.all([
    import('../spec/import/text.ts'),
    import('../audit/estate.ts'),
    import('../audit/run.ts'),
    import('../audit/rules/registry.gen.ts'),
  ]);
  const text = foundText(found, file.path);
  return {
    from: found.deployer,
    text,
    edits: editsIn(text),
    withoutCounterpart: found.lost,
    faults: audit(new Estate({ files: [file] }), RULE_FAMILIES.flat()).findings,
  };
}

function misused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}

/** What to look at before the first `check`. */
export function importedText({ edits, withoutCounterpart, faults, from }: Imported, file: string): string {
  const list = (title: string, lines: readonly string[]): string =>
    lines.length === 0 ? '' : `${title}\n${lines.map((line) => `  ${line}\n`).join('')}`;
  return [
    list(
      `Values to fill in, which ${from} does not have:`,
      sameTogether(edits).map(
        ({ line, last, what }) => `${file}:${line}: ${what}${last > line ? `; so in all lines to ${last}` : ''}`,
      ),
    ),
    list(
      'Changed or not imported:',
      withoutCounterpart.map(({ at, message }) => `${formatPosition(at)}: ${message}`),
    ),
    list(
      'Faults of that cloud, which `hastack audit --explain RULE` explains:',
      faults.map(({ at, rule, title }) => `${formatPosition(at)}: ${rule} ${title}`),
    ),
  ].join('');
}

type Edit = Imported['edits'][number];

/** Hosts whose addresses nobody told stand below each other. */
function sameTogether(edits: readonly Edit[]): readonly (Edit & { readonly last: number })[] {
  const groups: (Edit & { last: number })[] = [];
  for (const edit of edits) {
    const group = groups.at(-1);
    if (group?.what === edit.what && group.last === edit.line - 1) group.last = edit.line;
    else groups.push({ ...edit, last: edit.line });
  }
  return groups;
}
