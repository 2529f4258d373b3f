// `hastack backups expire` with real restic and Python on a directory. Against a REST server: test_append_only.py.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { withBackups } from '../../../test/support/sample-backups.ts';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { systemClock } from '../../lib/system-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import { FakeTransport } from '../../remote/fake.ts';
import { backupExpiryFlow } from './expire.ts';

const cluster = withBackups(sampleCluster());
const CLOUD = `${cluster.name}-0a1b2c3d`;

function setUp() {
  const directory = mkdtempSync(join(tmpdir(), 'hastack-expire-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const repository = join(directory, 'repository');
  const environment = { RESTIC_PASSWORD: 'open sesame', RESTIC_CACHE_DIR: join(directory, 'cache') };
  const restic = (...words: string[]): string =>
    execFileSync('restic', ['-r', repository, ...words], {
      env: { ...process.env, ...environment },
      input: 'x',
    }).toString();
  const add = (day: number, tags: string): string =>
    restic('backup', '--stdin', `--time=2020-01-0${day} 02:00:00`, `--tag=hastack,format=1,cloud=${CLOUD},${tags}`);
  const host = { answer: { clouds: [CLOUD], protected: [] } as object, told: '' };
  const handler = ({ text }: { text: string }) => {
    host.told += text;
    return { code: 0, stdout: JSON.stringify(host.answer), stderr: '' };
  };
  const transport = new FakeTransport(new Map([['ctl1', handler]]));
  const input = { cluster, command: '', stateRoot: '', clock: systemClock, random: systemRandom, emit() {}, transport };
  const expire = async (agree: () => boolean) =>
    backupExpiryFlow(input, { keep: { last: 1 }, repository, environment, options: [], agree: async () => agree() });
  const left = () => restic('snapshots', '--json').match(/(?<="(?:backup|layer)=)\w+/g);
  return { restic, add, host, expire, left };
}

it('removes only what was shown, and tells the host no secret', { timeout: 180_000 }, async () => {
  const { restic, add, host, expire, left } = setUp();
  restic('init');
  add(1, 'kind=layer,layer=a');
  add(2, 'kind=volume,backup=old,uses=a');
  add(3, 'kind=volume,backup=new');
  const held = expire(() => Boolean((host.answer = { error: 'retention is on hold' })));
  await expect(held).rejects.toThrow('on hold');
  host.answer = { clouds: [CLOUD], protected: [] };
  const done = await expire(() => Boolean(add(4, 'kind=volume,backup=newer') + add(5, 'kind=layer,layer=running')));
  expect(done).toMatchObject({ removed: true, expired: [{ backup: 'old' }], layers: 1, kept: 2 });
  expect(await expire(() => false)).toMatchObject({ removed: false, expired: [{ backup: 'new' }] });
  expect(left()).toEqual(['new', 'newer', 'running']);
  expect(host.told).not.toMatch(/sesame|hastack-expire-/);
});

it("does not let a host name another cloud's backups", async () => {
  const { host, expire } = setUp();
  host.answer = { clouds: ['other-0a1b2c3d'], protected: [] };
  await expect(expire(() => true)).rejects.toThrow('another cloud');
});
