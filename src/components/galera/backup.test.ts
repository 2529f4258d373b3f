// The scripts of Galera's backup, run by the machine's own sh with stubs for MariaDB's programs, in a directory that
// stands for /var/lib.
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { stubHost } from '../../../test/support/stub-host.ts';
import type { StubHost } from '../../../test/support/stub-host.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { galeraBackup } from './backup.ts';

const cluster = sampleCluster();
const deployed = clusterComponents(cluster, COMPONENTS);
const backup = galeraBackup(clusterContext({ cluster, deployed, identity: fakeIdentity(cluster, deployed) }));
const stream = backup.stream;
if (stream === undefined) throw new Error('Galera has no stream');
const TARGET = { host: 'ctl1', key: 'abcd', contentBytes: 1000, streamBytes: 1000 };

let disk: StubHost;
let root: string;
beforeEach(() => {
  disk = stubHost({ '/var/lib': '.', '/run/hastack': '.' });
  ({ root } = disk);
  stub('systemctl', 'echo "systemctl $*" >>$ROOT/log; [ "$1" != is-active ] || echo inactive');
  stub('systemd-run', 'echo "systemd-run" >>$ROOT/log');
  stub(
    'mariadb',
    'for last; do :; done; echo "sql $last" >>$ROOT/log; case "$last" in *LOCAL_STATE*) cat $ROOT/state ;; esac',
  );
  stub(
    'mariadb-backup',
    'case "$1" in --backup) echo "rows of the cluster"; [ ! -e $ROOT/fail ] || { echo broken >&2; exit 1; } ;; --prepare) touch "${2#*=}/prepared" ;; esac',
  );
  stub('mbstream', 'cat >"$3/rows"');
  stub('chown', ':');
  writeFileSync(join(root, 'state'), '4\n');
});
afterEach(() => disk.remove());

const stub = (name: string, body: string): void => disk.stub(name, body);
const run = (text: string, input?: Buffer | string) => disk.run(text, input);
const log = (): readonly string[] => disk.log();
const exchange = (): string =>
  stream.replace(TARGET).find(({ does }) => does.startsWith('put the restored'))?.script.text ?? 'exit 9';

describe('the backup', () => {
  it('desyncs the donor while it reads, and syncs it again', () => {
    const { code, stdout } = run(stream.export('ctl1'));
    expect(code).toBe(0);
    expect(gunzipSync(stdout).toString()).toBe('rows of the cluster\n');
    expect(log().slice(1)).toEqual([
      'systemd-run',
      'sql SET GLOBAL wsrep_desync = ON',
      'sql SET GLOBAL wsrep_desync = OFF',
    ]);
    expect(readdirSync(root).filter((name) => name.startsWith('mysql-backup'))).toEqual([]);
  });

  it('fails when mariadb-backup fails, although something was read, and syncs the donor', () => {
    writeFileSync(join(root, 'fail'), '');
    const { code, stderr } = run(stream.export('ctl1'));
    expect(code).toBe(1);
    expect(stderr).toContain('broken');
    expect(log().at(-1)).toBe('sql SET GLOBAL wsrep_desync = OFF');
  });

  it('leaves a member that is not synced alone', () => {
    writeFileSync(join(root, 'state'), '2\n');
    expect(run(stream.export('ctl1')).code).toBe(1);
    expect(log()).toHaveLength(1);
  });
});

describe('the restore', () => {
  beforeEach(() => {
    mkdirSync(join(root, 'mysql'));
    writeFileSync(join(root, 'mysql', 'old'), 'old rows');
  });

  it('makes ready beside what is in use, exchanges, and may be run again', () => {
    expect(run(stream.staged(TARGET).text).code).not.toBe(0);
    expect(run(stream.stage(TARGET), gzipSync('rows')).stderr).toBe('');
    expect(run(stream.staged(TARGET).text).code).toBe(0);
    expect(readdirSync(join(root, 'mysql'))).toEqual(['old']);
    expect(readdirSync(join(root, 'mysql.restore')).toSorted()).toEqual(['hastack-restored', 'prepared', 'rows']);
    for (const again of [1, 2]) {
      expect([again, run(exchange()).code]).toEqual([again, 0]);
      expect(readFileSync(join(root, 'mysql', 'rows'), 'utf8')).toBe('rows');
      expect(run(stream.staged(TARGET).text).code).toBe(0);
    }
    const kept = readdirSync(root).filter((name) => name.includes('before-restore'));
    expect(kept.map((name) => readdirSync(join(root, name)))).toEqual([['old']]);
  });

  it('goes on after a cut between the two renames', () => {
    run(stream.stage(TARGET), gzipSync('rows'));
    rmSync(join(root, 'mysql'), { recursive: true });
    expect(run(exchange()).code).toBe(0);
    expect(readFileSync(join(root, 'mysql', 'rows'), 'utf8')).toBe('rows');
  });

  it('stages nothing that arrived torn, and exchanges nothing then', () => {
    const whole = gzipSync(Buffer.from(Array.from({ length: 50_000 }, (_, index) => index % 251)));
    expect(run(stream.stage(TARGET), whole.subarray(0, whole.length - 20))).toMatchObject({ code: 1 });
    expect(run(stream.staged(TARGET).text).code).not.toBe(0);
    expect(run(exchange())).toMatchObject({ code: 1, stderr: 'nothing is staged for this restore\n' });
    expect(readdirSync(join(root, 'mysql'))).toEqual(['old']);
  });

  it('does not take what was staged for another restore', () => {
    run(stream.stage({ ...TARGET, key: 'other' }), gzipSync('rows'));
    expect(run(exchange()).code).toBe(1);
    expect(readdirSync(join(root, 'mysql'))).toEqual(['old']);
  });

  it('says that there is no room before it writes', () => {
    const { code, stderr } = run(stream.stage({ ...TARGET, contentBytes: 1e15 }), gzipSync('rows'));
    expect([code, stderr]).toEqual([1, expect.stringContaining('no room')]);
    expect(existsSync(join(root, 'mysql.restore'))).toBe(false);
  });

  it('keeps two old directories', () => {
    for (const name of ['20250101T000000Z', '20250201T000000Z', '20250301T000000Z']) {
      mkdirSync(join(root, `mysql.before-restore-${name}`));
    }
    run(stream.stage(TARGET), gzipSync('rows'));
    expect(run(exchange()).code).toBe(0);
    expect(readdirSync(root).filter((name) => name.includes('before-restore'))).toHaveLength(2);
  });

  it('gives up what another member holds, or its gate would keep it out; never under a running server', () => {
    const copy = stream.finish(TARGET)[0]?.script.text.split('\n')[0] ?? 'exit 9';
    writeFileSync(join(root, 'mysql', 'grastate.dat'), 'uuid: of the old cluster');
    stub('pgrep', 'exit 0');
    run(copy);
    expect(readdirSync(join(root, 'mysql'))).toEqual(['grastate.dat', 'old']);
    stub('pgrep', 'exit 1');
    run(copy);
    expect(readdirSync(join(root, 'mysql'))).toEqual(['old']);
  });

  it('stops all members before it forms a cluster, and lets the others join after it was compared', () => {
    expect(stream.replace(TARGET).map(({ host, does }) => `${host} ${does}`)).toEqual([
      'ctl2 stop MariaDB',
      'ctl3 stop MariaDB',
      'ctl1 stop MariaDB',
      'ctl1 put the restored databases in place of /var/lib/mysql',
      'ctl1 form a new Galera cluster',
    ]);
    expect(stream.finish(TARGET).map(({ host, does }) => `${host} ${does}`)).toEqual([
      'ctl2 take a full copy of the restored databases',
      'ctl3 take a full copy of the restored databases',
      'ctl1 forget the mark of the restore',
    ]);
  });
});
