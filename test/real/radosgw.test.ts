// The RADOS Gateway on deployed twins of specs/radosgw.yaml, with the stock clients:
//   HASTACK_DEPLOY=radosgw npm run real -- test/real/radosgw.test.ts
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MINUTES } from './support/lab-tools.ts';
import * as steps from './support/object-store-steps.ts';
import { SPEC, TWINS, healthy } from './support/running-twins.ts';

let store: steps.Store;

describe.skipIf(TWINS === undefined)('the RADOS Gateway', { timeout: 30 * MINUTES }, () => {
  beforeAll(async () => {
    store = await steps.openStore();
  }, 6 * MINUTES);

  afterAll(() => steps.closeStore(store));

  it('passes verify, and a second apply changes nothing', steps.verifies);

  it('serves both APIs, multipart uploads included, across a rotation', async () => steps.servesBothApis(store));

  it('loses no acknowledged object when a storage host is powered off under writes', steps.passesDrill);

  it('enforces a quota, and keeps a project that has containers', async () => steps.limitsAndKeepsProject(store));

  it('is not replaced by Swift while it runs', async () => {
    steps.edit([['services', 'radosgw'], false], [['services', 'swift'], { devices: ['/srv/objects'] }]);
    expect(await steps.refusal('apply', '--yes')).toMatch(/the catalogue names another object store, .*\/swift\/v1/);
  });

  it('serves from a replaced host', async () => {
    await steps.replacesHost(store, 'gw1');
    await healthy();
    await steps.expectNoChanges(SPEC);
  });
});
