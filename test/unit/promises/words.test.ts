// What users wrote against an earlier version keeps working: commands, flags, keys and values of the spec, keys of JSON,
// console routes and rule ids.
// A folder per version that made a promise. HASTACK_RECORD=COMMIT writes the SURFACES of this one; json.txt was
// made from what that version printed, on twins where a command needs hosts.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { SIGNATURES } from '#knowledge/signatures';
import { RULE_FAMILIES } from '../../../src/audit/rules/registry.gen.ts';
import { CHECKS } from '../../../src/checks/registry.gen.ts';
import { fakeWorld } from '../../../src/cli/fake-world.ts';
import { runCli } from '../../../src/cli/run.ts';
import { routesOf } from '../../../src/server/routes/all.ts';
import type { Behind } from '../../../src/server/routes/behind.ts';
import { specJsonSchema } from '../../../src/spec/json-schema.ts';
import { SPEC_RULES } from '../../../src/spec/rules/registry.gen.ts';
import { routeSurface } from '../../support/route-surface.ts';
import {
  PROMISES,
  commandSurface,
  missingKeys,
  promised,
  promisingVersions,
  schemaSurface,
} from '../../support/surface.ts';

vi.setConfig({ testTimeout: 60_000 });

const record = process.env['HASTACK_RECORD'];

const SURFACES: Readonly<Record<string, () => readonly string[]>> = {
  commands: commandSurface,
  spec: () => schemaSurface(specJsonSchema()).toSorted(),
  // No route is called.
  routes: () => routeSurface(routesOf({} as Behind)),
  rules: () => [...CHECKS, ...SPEC_RULES, ...RULE_FAMILIES.flat(), ...SIGNATURES].map(({ id }) => id).toSorted(),
};

if (record !== undefined) {
  mkdirSync(join(PROMISES, record), { recursive: true });
  for (const [name, lines] of Object.entries(SURFACES))
    writeFileSync(join(PROMISES, record, `${name}.txt`), `${lines().join('\n')}\n`);
}

describe.each(Object.keys(SURFACES))('%s', (name) => {
  it.each(promisingVersions(`${name}.txt`))('what %s offered is still there', (version) => {
    const offered = promised(version, name);
    const today = new Set(SURFACES[name]?.());
    expect(offered.length).toBeGreaterThan(100);
    expect(offered.filter((line) => !today.has(line))).toEqual([]);
  });
});

const SPEC = join(PROMISES, '..', '..', '..', 'examples', 'five-servers.yaml');
const TREE = join(PROMISES, 'input', 'tree');

describe('the keys of JSON that earlier versions printed', () => {
  it.each([
    ['check', [SPEC]],
    ['simulate', [SPEC]],
    ['audit', [TREE]],
    ['doctor', [TREE]],
    ['drill --list', [SPEC]],
  ] as const)('are still there: %s', async (command, words) => {
    const world = fakeWorld();
    await runCli([...command.split(' '), ...words, '--json'], world);
    expect(missingKeys(command, world.printed.out)).toEqual([]);
  });

  it('are missed when one is gone', () => {
    expect(missingKeys('drill --list', '[{"name":"a"}]')).toContain('drill --list: [].title');
  });
});
