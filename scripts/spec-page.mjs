// Writes docs/reference/spec.md from the schema. src/spec/spec-page.test.ts fails when the page is stale.
//   node scripts/spec-page.mjs
import { spawnSync } from 'node:child_process';
import process from 'node:process';

const vitest = ['node_modules/.bin/vitest', 'run', '--project', 'unit', 'src/spec/spec-page.test.ts', '--update'];
process.exitCode = spawnSync(process.execPath, vitest, { stdio: 'inherit' }).status ?? 1;
