// Bundles the desktop portal, with its page, into one CommonJS file for the hosts' Node, and wraps it in a module in
// build/bundles/, so that a component can import its text: `import portal from '#bundles/portal'`.
import { join, resolve } from 'node:path';
import { rolldown } from 'rolldown';

import { writeAtomically } from '../write-atomically.mjs';

const ROOT = resolve(import.meta.dirname, '../..');
/** The hosts have Debian 13's Node 20, which undici 8 does not support. */
const ON_HOSTS = { transform: { target: 'node20.19' }, resolve: { alias: { undici: 'undici7' } } };

/** Returns the source files that went in, for the list of licences. */
export async function compilePortal() {
  // The hosts have noVNC from Debian, and ws works without its two native modules.
  const external = [/^\/novnc\//, 'bufferutil', 'utf-8-validate'];
  const page = await wrap('portal-page', { input: 'src/portal/page/main.ts', platform: 'browser', external }, 'esm');
  const portal = { input: 'src/portal/main.ts', platform: 'node', external, ...ON_HOSTS };
  return [...page, ...(await wrap('portal', portal, 'cjs'))];
}

async function wrap(name, from, format) {
  const bundle = await rolldown({ cwd: ROOT, makeAbsoluteExternalsRelative: false, ...from });
  const { output } = await bundle.generate({ format, minify: true, codeSplitting: false });
  await bundle.close();
  const [{ code, moduleIds }] = output;
  writeAtomically(join(ROOT, 'build/bundles', `${name}.js`), `export default ${JSON.stringify(`${code}\n`)};\n`);
  return moduleIds;
}
