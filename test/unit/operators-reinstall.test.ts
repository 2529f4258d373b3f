// A state directory of one installation meets the controllers of another one with the same name.
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { valuesOf } from '../../src/store/secrets.ts';
import { CONTROLLERS, Site } from '../support/operators.ts';

vi.setConfig({ testTimeout: 120_000 });

describe('a reinstalled cluster', () => {
  const RING = 'keystone/fernet-keys';

  async function reinstalled() {
    const site = new Site();
    const [anna, ben] = [await site.operator('anna'), await site.operator('ben')];
    await anna.apply();
    await ben.pull();
    await ben.apply(({ keeper }) => {
      keeper.set(RING, '{"keys":[{"number":7,"key":"k"}]}');
      keeper.set('certificate/ctl4/api', 'of the old CA');
    });
    for (const host of CONTROLLERS) renameSync(join(site.root, host), join(site.root, `${host}.old`));
    for (const name of ['secrets.yaml', 'history.json']) rmSync(join(anna.state.root, name));
    await anna.apply();
    return { site, anna, ben };
  }

  it('gets no key or certificate from an old state directory', async () => {
    const { anna, ben } = await reinstalled();
    const installed = valuesOf(await anna.secrets());
    await ben.run('reads', {}, () => undefined);
    expect(ben.said.at(-1)).toMatch(/they are kept in .*replaced/);
    expect(valuesOf(await ben.secrets())).toEqual(installed);
  });

  it('does not pass its secrets to the other installation of that name', async () => {
    const { site, ben } = await reinstalled();
    const old = valuesOf(await ben.secrets());
    await ben.run('reads', {}, () => undefined);
    for (const host of CONTROLLERS) {
      rmSync(join(site.root, host), { recursive: true });
      renameSync(join(site.root, `${host}.old`), join(site.root, host));
    }
    await ben.apply();
    expect(valuesOf(await ben.secrets())).toEqual(old);
  });
});
