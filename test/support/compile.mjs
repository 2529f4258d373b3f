// Global set-up of the tests: `#knowledge/*` and `#programs/*` are up to date before any of them imports it.
import { compileKnowledge } from '../../scripts/knowledge/compile.mjs';
import { compilePrograms } from '../../scripts/programs/compile.mjs';

export async function setup() {
  compilePrograms();
  await compileKnowledge();
}
