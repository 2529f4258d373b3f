// The committed examples are what `hastack init` writes, so that they never fall behind the schema.
// After a change of a preset: hastack init --preset NAME -o - > examples/NAME.yaml
import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkSpec } from '../../../src/spec/check.ts';
import { initText } from '../../../src/spec/init.ts';
import { PRESET_NAMES } from '../../../src/spec/presets/names.ts';

const FOLDER = new URL('../../../examples/', import.meta.url);

describe('examples', () => {
  it.each(PRESET_NAMES)('%s is what init writes', (name) => {
    expect(readFileSync(new URL(`${name}.yaml`, FOLDER), 'utf8')).toBe(initText(name, {}));
  });

  it('pass check, but for what cannot be deployed', () => {
    const files = readdirSync(FOLDER).filter((file) => file.endsWith('.yaml'));
    expect(files.length).toBeGreaterThanOrEqual(PRESET_NAMES.length);
    for (const file of files) {
      const { cluster, findings } = checkSpec(readFileSync(new URL(file, FOLDER), 'utf8'), file);
      expect(cluster, file).toBeDefined();
      expect(
        findings.filter(({ severity, rule }) => severity === 'critical' && rule !== 'spec.not-deployable'),
        file,
      ).toEqual([]);
    }
  });
});
