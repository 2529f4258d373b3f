// Wraps each program file below src/ in a module in build/programs/, so that its text can be imported by its path:
// `#programs/remote/driver.pl`, or without `components/`, `#programs/galera/gate.sh`. The build and the tests run it first.
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { writeAtomically } from '../write-atomically.mjs';

const SOURCES = resolve(import.meta.dirname, '../../src');
const MODULES = resolve(import.meta.dirname, '../../build/programs');

export function compilePrograms() {
  const names = [];
  for (const file of filesIn(SOURCES, /\.(?:py|sh|pl|awk|erl|js|c|cfg|asc)$/)) {
    if (/(?:^|\/)(?:testing|__golden__)\//.test(file)) continue;
    const name = file.replace(/^components\//, '');
    const text = readFileSync(join(SOURCES, file), 'utf8');
    writeAtomically(join(MODULES, `${name}.js`), `export default ${JSON.stringify(text)};\n`);
    names.push(name);
  }
  for (const module of filesIn(MODULES, /\.js$/)) {
    if (!names.includes(module.replace(/\.js$/, ''))) rmSync(join(MODULES, module), { force: true });
  }
}

function filesIn(directory, pattern) {
  if (!existsSync(directory)) return [];
  return readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter((name) => pattern.test(name));
}
