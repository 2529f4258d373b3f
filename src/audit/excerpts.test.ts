// People show the sections that their question is about. Out of a sound file, none of them is a critical finding.
import { expect, it } from 'vitest';

import { renderedFiles } from '../operations/check/rendered-files.ts';
import { checkSpec } from '../spec/check.ts';
import { initText } from '../spec/init.ts';
import { PRESETS } from '../spec/presets/all.ts';
import { Estate } from './estate.ts';
import type { AuditFile } from './estate.ts';
import { RULE_FAMILIES } from './rules/registry.gen.ts';
import { audit } from './run.ts';

const CRITICAL = RULE_FAMILIES.flat().filter(({ letter }) => letter === 'C');

/** Each section, and each with the next. Two of the three sections of corosync.conf look like a whole file. */
function excerptsOf({ kind, text }: AuditFile): readonly string[] {
  const plain = text.replaceAll(/^[ \t]*(?:#.*)?\n/gm, '');
  const sections = plain.split(plain.startsWith('[') ? /^(?=\[)/m : /^(?=[^\s}])/m);
  const pairs = kind === 'corosync' ? [] : sections.slice(1).map((next, index) => `${sections[index] ?? ''}${next}`);
  return [...sections, ...pairs];
}

const seen = new Set<string>();

it.each(PRESETS)('sections of the files of $name', ({ name: preset, inherent = {} }) => {
  const { cluster } = checkSpec(initText(preset, {}), `${preset}.yaml`);
  if (cluster === undefined) throw new Error(`the text of ${preset} is no spec`);
  const { files } = new Estate({ files: renderedFiles(cluster).files });
  const said = files.flatMap((file) =>
    excerptsOf(file).flatMap((text) => {
      // Hosts and presets differ in little but numbers.
      const shape = text.replaceAll(/\d+/g, '0');
      if (seen.has(shape)) return [];
      seen.add(shape);
      return [file.name.replace(/.*\//, ''), 'paste.txt'].flatMap((path) =>
        audit(new Estate({ files: [{ path, location: `/me/${path}`, text, mode: 0o600 }] }), CRITICAL, { inherent })
          .findings.filter(({ severity }) => severity === 'critical')
          .map(({ rule, message }) => `${rule} ${file.name} as ${path}: ${message}`),
      );
    }),
  );
  expect(files.length).toBeGreaterThan(10);
  expect(said).toEqual([]);
});
