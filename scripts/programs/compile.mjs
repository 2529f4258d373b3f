// Wraps each .py and .sh file below src/components in a module in build/programs/, so that a component can import a
// host program's text: `import gate from '#programs/galera/gate.sh'`. The build and the tests run it first.
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { writeAtomically } from '../write-atomically.mjs';

const SOURCES = resolve(import.meta.dirname, '../../src/components');
const MODULES = resolve(import.meta.dirname, '../../build/programs');

export function compilePrograms() {
  const names = filesIn(SOURCES, /\.(?:py|sh)$/).filter((name) => !/(?:^|\/)(?:testing|__golden__)\//.test(name));
  for (const name of names) {
    const text = readFileSync(join(SOURCES, name), 'utf8');
    writeAtomically(join(MODULES, `${name}.js`), `export default ${JSON.stringify(text)};\n`);
  }
  for (const module of filesIn(MODULES, /\.js$/)) {
    if (!names.includes(module.replace(/\.js$/, ''))) rmSync(join(MODULES, module), { force: true });
  }
}

function filesIn(directory, pattern) {
  if (!existsSync(directory)) return [];
  return readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter((name) => pattern.test(name));
}
