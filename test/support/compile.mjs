// Global set-up of the tests: `#knowledge/*`, `#programs/*` and `#bundles/*` are up to date before any of them imports it.
import { compileKnowledge } from '../../scripts/knowledge/compile.mjs';
import { compilePrograms } from '../../scripts/programs/compile.mjs';
import { compilePortal } from '../../scripts/programs/portal.mjs';

export async function setup() {
  compilePrograms();
  await compilePortal();
  await compileKnowledge();
}
