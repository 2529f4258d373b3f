// Cloud objects with the marks of a released version are taken over: none is deleted or created again, and all are still owned.
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { systemClock } from '../../../src/lib/system-clock.ts';
import { systemRandom } from '../../../src/lib/system-random.ts';
import { objectCloud } from '../../../src/operations/testing/fake-objects.ts';
import { table } from '../../../src/operations/testing/fake-state.ts';
import type { Row } from '../../../src/operations/testing/fake-state.ts';
import { applyCloud, planCloud } from '../../../src/operations/cloud/cloud-objects.ts';
import type { CloudWork } from '../../../src/operations/cloud/cloud-objects.ts';
import { parseCloudFile } from '../../../src/spec/cloud/check.ts';
import { wantedObjects } from '../../../src/spec/cloud/objects.ts';
import { userPasswordsFile } from '../../../src/store/user-passwords.ts';
import { PROMISES, promised, promisingVersions } from '../../support/surface.ts';

vi.setConfig({ testTimeout: 120_000 });

async function storedCloud(folder: string, edit = (text: string): string => text): Promise<CloudWork> {
  const cloud = await objectCloud();
  const stateRoot = mkdtempSync(join(tmpdir(), 'hastack-promises-'));
  onTestFinished(async () => {
    await cloud.close();
    rmSync(stateRoot, { recursive: true });
  });
  cpSync(join(folder, 'state'), stateRoot, { recursive: true });
  cloud.state.tables.clear();
  for (const line of readFileSync(join(folder, 'objects.jsonl'), 'utf8').trimEnd().split('\n')) {
    const [name, id, row] = JSON.parse(line) as [string, string, Row];
    table(cloud.state, name).set(id, row);
  }
  // The fake cloud of 79f3b233 left a router's ports without a project. Neutron gives them the router's (db/l3_db.py).
  for (const port of table(cloud.state, 'ports').values()) {
    const router = table(cloud.state, 'routers').get(String(port['device_id']));
    if (router !== undefined) Object.assign(port, { project_id: router.project_id });
  }
  const path = join(folder, 'cloud.yaml');
  const files = [parseCloudFile(edit(readFileSync(path, 'utf8')), path).file ?? expect.unreachable(path)];
  return {
    login: { url: `${cloud.url}/identity/v3`, user: 'admin', password: 'secret', project: { name: 'admin' } },
    trust: {},
    owner: 'campus',
    wanted: wantedObjects({ files, networks: [], today: '2027-03-01' }),
    stateRoot,
    clock: systemClock,
    random: systemRandom,
    emit: () => undefined,
  };
}

describe.each(promisingVersions('cloud'))('the cloud objects of %s', (version) => {
  const folder = join(PROMISES, version, 'cloud');

  it('stay, and the second plan is empty', async () => {
    const work = await storedCloud(folder);
    expect((await planCloud(work)).changes.filter(({ action }) => action !== 'update')).toEqual([]);
    await applyCloud(work, async () => expect.unreachable('a removal'));
    expect((await planCloud(work)).changes).toEqual([]);
  });

  it('are recognised by their marks and by cloud-rights.json', async () => {
    const { changes } = await planCloud({ ...(await storedCloud(folder)), wanted: [] });
    const owned = changes.flatMap((each) => (each.action === 'delete' ? `${each.found.kind} ${each.found.key}` : []));
    expect(owned.toSorted()).toEqual(promised(version, 'cloud/owned'));
    expect(changes.filter((each) => 'blocked' in each)).toEqual([]);
  });

  it('keep their names and passwords when a course grows', async () => {
    const work = await storedCloud(folder, (text) => text.replace('students: 9', 'students: 10'));
    const passwords = (): string => readFileSync(userPasswordsFile(work.stateRoot), 'utf8');
    const before = passwords();
    await applyCloud(work, async () => expect.unreachable('a removal'));
    expect(passwords().replace(before, '')).toMatch(/^Default\/algo-10: \S+\n$/);
  });
});
