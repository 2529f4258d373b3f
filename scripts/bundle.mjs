// Builds the program into few files, with the npm packages it uses: a start reads a dozen files instead of a thousand.
//   node scripts/bundle.mjs [DIRECTORY]   dist/ unless given
// A part that a running program may still load keeps its name as long as it is the same, and stays for a day when it is not:
// an edit during a long run does not mix two versions.
import { readFileSync, readdirSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import process from 'node:process';
import { rolldown } from 'rolldown';

import { compileKnowledge } from './knowledge/compile.mjs';
import { compilePrograms } from './programs/compile.mjs';
import { compilePortal } from './programs/portal.mjs';

const DAY = 24 * 3600 * 1000;
const ROOT = resolve(import.meta.dirname, '..');
const directory = resolve(process.argv[2] ?? join(ROOT, 'dist'));

compilePrograms();
const portalFiles = await compilePortal();
await compileKnowledge().catch((error) => {
  console.error(error.message);
  process.exit(1);
});
const output = [
  ...(await build({ input: 'src/lab/supervisor-main.ts' })),
  ...(await build({ input: { console: 'src/console/main.ts' }, platform: 'browser' }, { minify: true })),
  ...(await build({ input: 'src/main.ts', checks: { ineffectiveDynamicImport: false } })),
];
const sourceFiles = [...portalFiles, ...output.flatMap(({ moduleIds }) => moduleIds)];
writeFileSync(join(directory, 'LICENSES.txt'), licences(sourceFiles));
removeOldParts(new Set(output.map(({ fileName }) => fileName)));

async function build(from, to = {}) {
  const bundle = await rolldown({ cwd: ROOT, platform: 'node', ...from });
  const written = await bundle.write({ dir: directory, format: 'esm', entryFileNames: '[name].js', ...to });
  await bundle.close();
  return written.output;
}

/** What the licences of the packages ask for: their texts go with their code. */
function licences(files) {
  const packages = new Map();
  for (const file of files) {
    const [, folder] = /^(.*\/node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(file) ?? [];
    if (folder !== undefined) packages.set(folder, JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')));
  }
  const texts = [...packages].map(([folder, { name, version, license }]) => {
    const file = readdirSync(folder).find((each) => /^licen[cs]e/i.test(each));
    const text = file === undefined ? `Licence: ${license}` : readFileSync(join(folder, file), 'utf8').trim();
    return `${name} ${version}\n\n${text}\n`;
  });
  return texts.toSorted().join(`\n${'-'.repeat(80)}\n\n`);
}

function removeOldParts(current) {
  const now = Date.now();
  for (const name of readdirSync(directory)) {
    const path = join(directory, name);
    if (current.has(name)) utimesSync(path, now / 1000, now / 1000);
    else if (/\.c?js$/.test(name) && now - statSync(path).mtimeMs > DAY) rmSync(path);
  }
}
