// `plan --cloud` and `apply --cloud` on a cloud that hastack did not deploy: a file by itself, the log-in from clouds.yaml.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { systemClock } from '../lib/system-clock.ts';
import type { FakeCloud } from '../operations/testing/fake-cloud.ts';
import { objectCloud } from '../operations/testing/fake-objects.ts';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

const folder = mkdtempSync(join(tmpdir(), 'hastack-other-cloud-'));
const file = join(folder, 'physics.yaml');
const FLAVORS = 'name: physics\nflavors: { m1.small: { vcpus: 1, ram: 2G } }\n';

vi.setConfig({ testTimeout: 60_000 });

let cloud: FakeCloud;
beforeAll(async () => {
  cloud = await objectCloud();
});
afterAll(async () => {
  await cloud.close();
  rmSync(folder, { recursive: true });
});

async function run(text: string, ...argv: readonly string[]) {
  writeFileSync(file, text);
  const world = fakeWorld({ clock: systemClock, env: { HOME: '/home/me' } });
  const auth = { auth_url: `${cloud.url}/identity`, username: 'admin', password: 'secret', project_name: 'admin' };
  world.disk.set('/home/me/.config/openstack/clouds.yaml', JSON.stringify({ clouds: { campus: { auth }, other: {} } }));
  world.disk.set(file, text);
  const code = await runCli([...argv, '--cloud', file], world);
  return { code, ...world.printed };
}

it('shows, makes, and has nothing left to do', async () => {
  const campus = ['--os-cloud', 'campus'];
  const planned = await run(FLAVORS, 'plan', '--detailed-exitcode', ...campus);
  expect(planned).toMatchObject({ code: 2, err: '' });
  expect(planned.out).toMatch(/^ {2}\+ flavor m1\.small$[^]*Cloud: 1 object to create\./m);
  expect(await run(FLAVORS, 'apply', ...campus)).toMatchObject({ code: 0, err: '' });
  expect(await run(FLAVORS, 'plan', '--detailed-exitcode', ...campus)).toMatchObject({ code: 0 });
  const changed = await run(FLAVORS.replace('2G', '4G'), 'plan', '--json', ...campus);
  expect(JSON.parse(changed.out)).toMatchObject({
    cloud: { changes: [{ action: 'update', kind: 'flavor', key: 'm1.small', fields: [{ field: 'ram', to: 4096 }] }] },
  });
});

it('keeps in scripts what the file no longer has, and says so', async () => {
  const other = FLAVORS.replace('m1.small', 'm1.tiny');
  const kept = await run(other, 'apply', '--os-cloud', 'campus');
  expect(kept.code).toBe(1);
  expect(kept.err).toMatch(/not removed: flavor m1\.small/);
  expect(await run(other, 'apply', '--yes', '--os-cloud', 'campus')).toMatchObject({ code: 0 });
  expect(await run(other, 'plan', '--detailed-exitcode', '--os-cloud', 'campus')).toMatchObject({ code: 0 });
});

it('removes no student for a roster that it cannot read, even with --yes', async () => {
  const roster = join(folder, 'algo.csv');
  const course = (students: string): string =>
    `name: school\ngraceDays: 0\ncourses: { algo: { students: ${students}, until: 2099-07-31 } }\n`;
  const fromFile = course('{ file: algo.csv, column: id }');
  const campus = ['--os-cloud', 'campus'];
  expect(await run(course('[0017, 똠]'), 'apply', ...campus)).toMatchObject({ code: 0 });
  for (const text of [undefined, '', 'id\n', 'login\n0017\n', '0017\nid\n똠\n', 'id\n0017\n?\n']) {
    if (text !== undefined) writeFileSync(roster, text);
    expect(await run(fromFile, 'apply', '--yes', ...campus)).toMatchObject({
      code: 2,
      err: expect.stringContaining('algo.csv'),
    });
  }
  writeFileSync(roster, 'id\n0017\n');
  expect((await run(fromFile, 'apply', ...campus)).err).toContain('not removed: project algo-똠');
  writeFileSync(roster, 'id\n똠\n0017\n');
  expect(await run(fromFile, 'plan', '--detailed-exitcode', ...campus)).toMatchObject({ code: 0 });
});

it('says what is missing for it', async () => {
  expect((await run(FLAVORS, 'plan')).err).toMatch(/has 2 clouds[^]*--os-cloud: campus, other/);
  expect((await run(FLAVORS, 'plan', '--os-cloud', 'other')).err).toMatch(/other has no auth/);
  expect((await run(FLAVORS.replace('name: physics\n', ''), 'plan', '--os-cloud', 'campus')).err).toMatch(/no name/);
  expect((await run(FLAVORS.replace('vcpus', 'cpus'), 'plan')).err).toMatch(
    /physics\.yaml:2:\d+[^]*Did you mean vcpus/,
  );
});

it('takes the courses of --new-term', async () => {
  const text = (until: string): string => `name: terms\ncourses: { db: { students: 1, until: ${until} } }\n`;
  const apply = ['apply', '--os-cloud', 'campus', '--yes'];
  expect(await run(text('2098-07-31'), ...apply)).toMatchObject({ code: 0 });
  expect(await run(text('2099-07-31'), ...apply, '--new-term', 'db,os')).toMatchObject({ code: 2 });
  const { code, out, err } = await run(text('2099-07-31'), ...apply, '--new-term', 'db');
  expect([code, out + err]).toEqual([0, expect.stringContaining('new term of db')]);
});
