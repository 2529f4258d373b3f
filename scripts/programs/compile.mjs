// Wraps each .py and .sh file below src/components and src/lab in a module in build/programs/, so that they can import a
// program's text: `import gate from '#programs/galera/gate.sh'`. The build and the tests run it first.
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { writeAtomically } from '../write-atomically.mjs';

const SOURCES = resolve(import.meta.dirname, '../../src');
const PREFIXES = { components: '', lab: 'lab/' };
const MODULES = resolve(import.meta.dirname, '../../build/programs');

export function compilePrograms() {
  const names = [];
  for (const [directory, prefix] of Object.entries(PREFIXES)) {
    for (const file of filesIn(join(SOURCES, directory), /\.(?:py|sh)$/)) {
      if (/(?:^|\/)(?:testing|__golden__)\//.test(file)) continue;
      const text = readFileSync(join(SOURCES, directory, file), 'utf8');
      writeAtomically(join(MODULES, `${prefix}${file}.js`), `export default ${JSON.stringify(text)};\n`);
      names.push(prefix + file);
    }
  }
  for (const module of filesIn(MODULES, /\.js$/)) {
    if (!names.includes(module.replace(/\.js$/, ''))) rmSync(join(MODULES, module), { force: true });
  }
}

function filesIn(directory, pattern) {
  if (!existsSync(directory)) return [];
  return readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter((name) => pattern.test(name));
}
