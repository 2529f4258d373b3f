// Global set-up of the tests: `#knowledge/*` is up to date before any of them imports it.
import { compileKnowledge } from '../../scripts/knowledge/compile.mjs';

export const setup = () => compileKnowledge();
