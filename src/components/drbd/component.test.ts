// What makes a pair of servers with mirrored disks, reviewed as files: what Pacemaker is told, DRBD's resource, the database.
import { describe, expect, it } from 'vitest';
import { runShell } from '../../../test/support/run-shell.ts';
import { memberGroups } from '../../engine/desired.ts';
import { writeXml } from '../../formats/xml-write.ts';
import { MIRROR_DISK } from '../../resources/mirror-disk.ts';
import type { PacemakerDesired } from '../../resources/pacemaker.ts';
import { fenceConstraint } from './fence-constraint.ts';
import { MIRROR_HEALTH } from './health.ts';
import { mirrorReplacement } from './replacement.ts';
import { desiredPair } from './testing/pair.ts';

const GOLDEN = '../__golden__/two-node-drbd';
const { state, steps, fileOf, ctx } = desiredPair();
const told = steps
  .flatMap((step) => (step.on === 'one' ? step.resources : []))
  .filter(({ kind }) => kind === 'pacemaker')
  .map(({ desired }) => desired as PacemakerDesired);

describe('a pair of servers', () => {
  it('has Pacemaker promote the mirror, mount it, and start what is on it', async () => {
    const all = told.at(-1);
    const elements = [...(all?.resources ?? []), ...(all?.constraints ?? [])];
    await expect(elements.map((each) => writeXml(each)).join('')).toMatchFileSnapshot(`${GOLDEN}/cib.xml`);
  });

  it('sets a service up where its database is', () => {
    const schema = steps.find(
      (step) => step.on === 'one' && step.resources.some(({ id }) => id === 'run:keystone-db-sync'),
    );
    expect(schema).toMatchObject({ candidates: ['srv1', 'srv2'], group: 'drbd' });
  });

  it('reads of a server with a mirrored disk which two it was made for', () => {
    const script = memberGroups(state).find(({ id }) => id === 'drbd')?.madeFor?.read.text ?? '';
    const read = (disk: string) =>
      runShell(`${script.replace(MIRROR_DISK, disk).replace('/etc/drbd.d/mirror.res', '')} <<'END'
${fileOf('srv1', '/etc/drbd.d/mirror.res')}END`).stdout;
    expect([read('/proc/self'), read('/nonexistent')]).toEqual(['srv1\nsrv2\n', '']);
  });

  it('tells Pacemaker nothing early that it would tell otherwise in the end', () => {
    const last = told.at(-1);
    const written = (each: PacemakerDesired | undefined): readonly string[] =>
      [...(each?.resources ?? []), ...(each?.constraints ?? [])].map((one) => writeXml(one));
    const final = new Set(written(last));
    expect(told.length).toBeGreaterThan(3);
    expect(told.flatMap(written).filter((each) => !final.has(each))).toEqual([]);
  });

  it.each(['/etc/drbd.d/mirror.res', '/etc/mysql/mariadb.conf.d/99-hastack.cnf', '/etc/corosync/corosync.conf'])(
    '%s',
    async (path) => {
      await expect(fileOf('srv1', path)).toMatchFileSnapshot(`${GOLDEN}/srv1${path}`);
    },
  );
});

describe('what DRBD says of the mirror', () => {
  const said = (now: string, differs = 0): string => ` 0: cs:${now} C r-----
    ns:0 nr:0 dw:0 dr:0 al:8 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:${differs}
`;
  it.each<readonly [string, number, string, string]>([
    ['mirrored', 0, said('Connected ro:Primary/Secondary ds:UpToDate/UpToDate'), 'connected, both up to date'],
    ['behind', 75, said('SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate', 5000), 'behind by 5 MiB'],
    ['alone', 1, said('WFConnection ro:Primary/Unknown ds:UpToDate/Outdated', 2048), 'is behind by 2 MiB'],
    ['suspended', 1, ' 0: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s-----', 'writes are suspended'],
    ['a lost disk', 1, said('Connected ro:Primary/Secondary ds:Diskless/UpToDate'), 'the disk of this server failed'],
    ['found to differ', 1, said('Connected ro:Primary/Secondary ds:UpToDate/UpToDate', 8), '1 MiB differ'],
    ['stopped', 1, '', 'DRBD does not run'],
  ])('%s', (_name, code, status, words) => {
    const text = `version: 8.4.11 (api:1/proto:86-101)\nsrcversion: 1A2B\n${status}`;
    const script = MIRROR_HEALTH.replace('cat /proc/drbd', `printf '%s' '${text}'`);
    const result = runShell(script);
    expect([result.code, result.stdout]).toEqual([code, expect.stringContaining(words)]);
  });
});

it('is unhealthy while a leftover fence constraint prevents failover', () => {
  const { code, stdout } = runShell(`timeout() { echo '${fenceConstraint('srv1')}'; }
cat() { echo ' 0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----'; }
${MIRROR_HEALTH}`);
  expect([code, stdout]).toEqual([1, expect.stringContaining('prevents failover')]);
});

const SPLIT = 'block drbd0: Split-Brain detected but unresolved, dropping connection!';
it.each([
  [SPLIT, 'split brain'],
  ["drbd mirror/0 drbd0: The peer's disk size is too small! (8 < 16 sectors)", 'too small'],
  ['block drbd0: Unrelated data, aborting!', 'different DRBD volumes'],
  ['drbd mirror: Authentication of peer failed', 'secrets differ'],
  [`${SPLIT}\ndrbd mirror: conn( StandAlone -> Unconnected )`, 'discards nothing'],
  ['', 'discards nothing'],
])('names the cause of StandAlone after %j', (log, cause) => {
  const { code, stdout } = runShell(`dmesg() { echo "${log}"; }
cat() { echo ' 0: cs:StandAlone ro:Primary/Unknown ds:UpToDate/Outdated   r-----'; }
${MIRROR_HEALTH}`);
  expect([code, stdout, stdout.includes('--discard-my-data')]).toEqual([
    1,
    expect.stringContaining(cause),
    log === SPLIT,
  ]);
});

it('keeps resync rates within the limits of drbdadm and of a hard disk', () => {
  const fast = desiredPair((spec) => spec.replaceAll(/speed: \d+G/g, 'speed: 100G'));
  expect(fast.fileOf('srv1', '/etc/drbd.d/mirror.res')).toMatch(/c-max-rate 4096M;\s+c-min-rate 10M;/);
});

it("does not let RabbitMQ's start take the CPU from Keystone", () => {
  for (const unit of ['keystone', 'rabbitmq-server'])
    expect(fileOf('srv1', `/etc/systemd/system/${unit}.service.d/hastack.conf`)).toContain('Nice=-5');
});

it("keeps Keystone's last cache in use on a busy survivor", () => {
  expect(fileOf('srv1', '/etc/keystone/keystone.conf')).toContain('memcache_dead_retry = 3\n');
  expect(fileOf('srv1', '/etc/systemd/system/memcached.service.d/hastack-priority.conf')).toContain('Nice=-10');
});

it("keeps Pacemaker's daemons responsive, so that a busy server is not fenced", () => {
  expect(fileOf('srv1', '/etc/systemd/system/pacemaker.service.d/hastack-priority.conf')).toContain('Nice=-10');
});

it('checks HAProxy at its priority, so that a busy server keeps its VIPs', () => {
  expect(fileOf('srv1', '/etc/keepalived/keepalived.conf')).toContain(
    'script "/usr/bin/nice -n -10 /usr/lib/hastack/check-haproxy"',
  );
});

// A disk of 8 GiB holds a DRBD volume of 16776632 sectors.
it.each([
  [8 * 1024 ** 3, 'steps'],
  [8 * 1024 ** 3 - 4096, 'refuse'],
])('checks a replacement disk of %i bytes', (size, kind) => {
  const replacement = mirrorReplacement(ctx, 'srv2');
  const blockdevices = [{ path: '/dev/sdb', size, rota: false, tran: 'sata', rm: false, ro: false }];
  const listed = `0 lsblk ${JSON.stringify({ blockdevices })}\n0 disk /dev/sdb /dev/disk/by-id/b no \n`;
  const srv1 = 'sectors 16776632\ndrbd cs:WFConnection ro:Primary/Unknown ds:UpToDate/Outdated C r-----\n';
  for (const srv2 of [listed, `made\nbytes ${MIRROR_DISK} ${size}\n`]) {
    const views = Object.entries({ srv1, srv2 }).map(([host, output]) => ({
      host,
      read: true as const,
      view: replacement.parse(host, output),
    }));
    expect(replacement.decide(views, { without: [], waited: 0 }).kind).toBe(kind);
  }
  expect(runShell(replacement.read('srv2').text, ['sh', '-n']).code).toBe(0);
});
