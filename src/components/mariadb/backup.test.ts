// The scripts of the backup of a pair, run by the machine's own sh with stand-ins for the programs of MariaDB and Pacemaker, in
// a directory that stands for the disks of a server.
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { stubHost } from '../../../test/support/stub-host.ts';
import type { StubHost } from '../../../test/support/stub-host.ts';
import { quietUnits } from '../../operations/backup/backup-parts.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { checkSpec } from '../../spec/check.ts';
import { initText } from '../../spec/init.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { mariadbBackup } from './backup.ts';

const { cluster } = checkSpec(initText('two-node-drbd', {}), 'two-node-drbd.yaml');
if (cluster === undefined) throw new Error('the preset is no spec');
const deployed = clusterComponents(cluster, COMPONENTS);
const input = { cluster, deployed, identity: fakeIdentity(cluster, deployed) };
const { stream } = mariadbBackup(clusterContext(input));
if (stream === undefined) throw new Error('MariaDB has no stream');
const TARGET = { host: 'srv1', key: 'abcd', contentBytes: 1000, streamBytes: 1000 };

let server: StubHost;
const at = (path: string): string => join(server.root, path);
const exchange = (): string => stream.replace(TARGET)[0]?.script.text ?? 'exit 9';
const stage = () => server.run(stream.stage(TARGET), gzipSync('rows'));
const rows = (): string => readFileSync(at('mirror/mariadb/rows'), 'utf8');

beforeEach(() => {
  server = stubHost({ '/var/lib': 'lib', '/srv/mirror': 'mirror' });
  const { stub } = server;
  stub('mountpoint', '[ ! -e $ROOT/elsewhere ]');
  // Pacemaker obeys at once: what runs is a file.
  stub(
    'crm_resource',
    `unit=\${2#mirror-}
case "$*" in
  *--set-parameter*Stopped) rm -f $ROOT/runs/$unit; echo "stop $unit" ;;
  *--delete-parameter*) touch $ROOT/runs/$unit; echo "start $unit" ;;
esac >>$ROOT/log`,
  );
  stub('systemctl', 'if [ -e $ROOT/runs/$2 ]; then echo active; else echo inactive; fi');
  stub('mariadb-admin', '[ -e $ROOT/runs/mariadb ]');
  stub(
    'mariadb-backup',
    'case "$1" in --backup) echo "rows of the pair"; [ ! -e $ROOT/fail ] || { echo broken >&2; exit 1; } ;; --prepare) touch "${2#*=}/prepared" ;; esac',
  );
  stub('mbstream', 'cat >"$3/rows"');
  stub('chown', ':');
  stub('mv', '[ ! -e $ROOT/runs/mariadb ] || echo "moved under a running server" >>$ROOT/log; exec /bin/mv "$@"');
  mkdirSync(at('runs'));
  for (const unit of ['mariadb', 'glance-api']) writeFileSync(at(`runs/${unit}`), '');
  mkdirSync(at('mirror/mariadb'));
  writeFileSync(at('mirror/mariadb/rows'), 'old rows');
});
afterEach(() => server.remove());

describe('the backup of a pair', () => {
  it('is read where the mirror is, and leaves nothing behind', () => {
    const { code, stdout } = server.run(stream.export('srv1'));
    expect(code).toBe(0);
    expect(gunzipSync(stdout).toString()).toBe('rows of the pair\n');
    expect(readdirSync(at('lib'))).toEqual([]);
    expect(server.run(stream.rank('srv1').text).stdout.toString()).toBe('0\n');
  });

  it('is not read on the other server, and fails when mariadb-backup does', () => {
    writeFileSync(at('fail'), '');
    expect(server.run(stream.export('srv1'))).toMatchObject({ code: 1, stderr: 'broken\n' });
    writeFileSync(at('elsewhere'), '');
    expect(server.run(stream.rank('srv2').text).code).toBe(1);
    expect(server.run(stream.export('srv2')).code).toBe(1);
  });
});

describe('the restore of a pair', () => {
  it('has Pacemaker stop what uses the data, exchanges them, and may be run again', () => {
    expect(server.run(stream.staged(TARGET).text).code).not.toBe(0);
    expect(stage()).toMatchObject({ code: 0, stderr: '' });
    expect([rows(), server.log()]).toEqual(['old rows', []]);
    for (const again of [1, 2]) {
      expect([again, server.run(exchange())]).toMatchObject([again, { code: 0, stderr: '' }]);
      expect(rows()).toBe('rows');
      expect(server.run(stream.staged(TARGET).text).code).toBe(0);
    }
    expect(server.log().slice(0, 4)).toEqual([
      'stop glance-api',
      'stop cinder-volume',
      'stop mariadb',
      'start mariadb',
    ]);
    expect(server.log()).not.toContain('moved under a running server');
    // Nobody writes until the rows are compared.
    expect(readdirSync(at('runs'))).toEqual(['mariadb']);
    for (const { script } of stream.finish(TARGET)) expect(server.run(script.text).code).toBe(0);
    expect(readdirSync(at('runs')).toSorted()).toEqual(['cinder-volume', 'glance-api', 'mariadb']);
    const kept = readdirSync(at('mirror')).filter((name) => name.includes('before-restore'));
    expect(kept.map((name) => readFileSync(at(`mirror/${name}/rows`), 'utf8'))).toEqual(['old rows']);
  });

  it('goes on after a kill, whether the directories were exchanged, half of it, or not at all', () => {
    stage();
    rmSync(at('runs/mariadb'));
    rmSync(at('mirror/mariadb'), { recursive: true });
    expect(server.run(exchange()).code).toBe(0);
    rmSync(at('runs/mariadb'));
    expect(server.run(exchange()).code).toBe(0);
    expect([rows(), existsSync(at('runs/mariadb'))]).toEqual(['rows', true]);
  });

  it('stops nothing when nothing is staged, or when the other server has the mirror', () => {
    expect(server.run(exchange())).toMatchObject({ code: 1, stderr: 'nothing is staged for this restore\n' });
    stage();
    writeFileSync(at('elsewhere'), '');
    expect(server.run(exchange()).code).toBe(1);
    expect(server.log()).toEqual([]);
  });

  it('has MariaDB started with the old data when they cannot be exchanged', () => {
    stage();
    server.stub('mv', 'echo "read-only" >&2; exit 1');
    expect(server.run(exchange())).toMatchObject({ code: 1, stderr: 'read-only\n' });
    expect([rows(), existsSync(at('runs/mariadb'))]).toEqual(['old rows', true]);
  });

  it('leaves to Pacemaker what it runs', () => {
    expect([...quietUnits(input).values()].flat()).not.toContain('glance-api.service');
    expect([...quietUnits(input).values()].flat()).toContain('keystone.service');
  });
});
