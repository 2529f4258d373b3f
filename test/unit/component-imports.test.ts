// Components import each other's values in one direction only. The lint sees cycles between files; this sees those between folders.
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { topologicalOrder } from '../../src/lib/graph.ts';

const ROOT = 'src/components';

/** `oslo/` and `shared/` are one library. */
function folderOf(path: string): string {
  return path.replace(/\/.*|\.ts$/, '').replace(/^oslo$/, 'shared');
}

function valueImports(): ReadonlyMap<string, readonly string[]> {
  const imports = new Map<string, readonly string[]>();
  for (const file of readdirSync(ROOT, { recursive: true, encoding: 'utf8' })) {
    if (!file.endsWith('.ts') || /\.test\.ts$|(?:testing|__golden__)\//.test(file)) continue;
    const text = readFileSync(join(ROOT, file), 'utf8');
    const targets = [...text.matchAll(/^(?:import|export) (?!type )[^;=]* from '(\.[^']+)';$/gm)]
      .map(([, specifier = '']) => folderOf(join(dirname(file), specifier)))
      .filter((folder) => folder !== '..' && folder !== folderOf(file));
    imports.set(folderOf(file), [...(imports.get(folderOf(file)) ?? []), ...targets]);
  }
  return imports;
}

const imports = valueImports();

it('has no import cycle between components', () => {
  const order = topologicalOrder([...imports.keys()], (folder) => imports.get(folder) ?? []);
  expect(order.indexOf('octavia')).toBeLessThan(order.indexOf('amphora'));
});

it('keeps the shared library free of imports from components', () => {
  expect(imports.get('shared')).toEqual([]);
});
