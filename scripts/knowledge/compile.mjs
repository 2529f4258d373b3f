// Compiles knowledge/ into build/knowledge/, which the sources import as `#knowledge/NAME`. The build and the tests
// run it first. It does nothing when no input changed, and parses only YAML files whose content it has not cached.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import { writeAtomically } from '../write-atomically.mjs';

/** Throws an error with file and line when a file is invalid. */
export async function compileKnowledge(root = resolve(import.meta.dirname, '../..')) {
  const signatures = readSources(root, 'knowledge/signatures');
  const options = readSources(root, 'knowledge/options');
  const inputs = [...signatures, ...options, ...readSources(import.meta.dirname, '.')];
  const stamp = hashOf(inputs.map(({ path, hash }) => `${path} ${hash}`).join('\n'));
  const stampFile = join(root, 'build/knowledge/stamp');
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp) return;

  const [{ parseSource }, { modulesOf }] = await Promise.all([import('./source.mjs'), import('./modules.mjs')]);
  const parsed = (source) => {
    if (!source.path.endsWith('.yaml')) throw new Error(`${source.path}: end its name in .yaml, or remove it`);
    const cacheFile = join(root, 'node_modules/.cache/hastack-knowledge', `${source.hash}.json`);
    return { ...source, data: cached(cacheFile, () => parseSource(source)) };
  };
  const modules = modulesOf(signatures.map(parsed), options.map(parsed));
  rmSync(stampFile, { force: true });
  for (const [name, text] of Object.entries(modules)) writeAtomically(join(dirname(stampFile), name), text);
  writeAtomically(stampFile, stamp);
}

/** Sorted by name without the extension: the order of signatures breaks ties in a diagnosis. */
function readSources(root, folder) {
  const stem = (name) => name.replace(/\.\w+$/, '');
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?:^|\/)\w[^/]*\.\w+$/.test(name))
    .toSorted((a, b) => (stem(a) < stem(b) ? -1 : 1))
    .map((name) => {
      const text = readFileSync(join(root, folder, name), 'utf8');
      return { path: join(folder, name), text, hash: hashOf(text) };
    });
}

function hashOf(text) {
  return createHash('sha256').update(text).digest('hex');
}

/** A missing or damaged entry is computed again. */
function cached(file, compute) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    const value = compute();
    writeAtomically(file, JSON.stringify(value));
    return value;
  }
}
