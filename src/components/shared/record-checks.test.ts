// The deployed comparisons, run by their units' commands and read by their health checks. libvirt, Nova, MariaDB and LVM are mocks.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import type { ScriptCheck } from '../../model/component.ts';
import type { FileDesired } from '../../resources/file.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { GUEST_RECORDS, VOLUME_RECORDS, comparisonHealth } from './record-checks.ts';
import type { RecordCheck } from './record-checks.ts';

const cluster = cloudCluster();
const deployed = clusterComponents(cluster, COMPONENTS);
const FILES = desiredState(cluster, deployed, fakeIdentity(cluster, deployed))
  .components.flatMap(({ steps }) => steps.flatMap((step) => (step.on === 'each' ? [...step.resources.values()] : [])))
  .flat()
  .flatMap(({ kind, desired }) => (kind === 'file' ? [desired as FileDesired] : []))
  .flatMap((each) => (each.type === 'file' && each.path.includes('compare-') ? [each] : []));

let root: string;
const rooted = (text: string): string => text.replaceAll(/\/(run|usr\/local|etc\/cinder)\//g, `${root}$&`);

function put(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text, { mode: 0o755 });
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'hastack-records-'));
  mkdirSync(join(root, 'run'));
  for (const { path, content } of FILES) put(path, rooted(content));
});
afterEach(() => rmSync(root, { recursive: true }));

/** Exit status and detail of the health check, after the timer has run. */
function compared(check: RecordCheck): string {
  const shell = (script: string) =>
    spawnSync('sh', ['-c', rooted(script)], { env: { PATH: `${root}/bin:${process.env['PATH']}` }, encoding: 'utf8' });
  const unit = FILES.find(({ path }) => path.endsWith(`${check.kind}.service`));
  expect(shell(/^ExecStart=(.*)$/m.exec(unit?.content ?? '')?.[1] ?? 'false').status).toBe(0);
  const { status, stdout } = shell((comparisonHealth(check) as ScriptCheck).script);
  return `${status} ${stdout}`;
}

it('findings are warnings, which no command waits for', () => {
  expect(comparisonHealth(GUEST_RECORDS).advisory).toBe(true);
});

describe('guests', () => {
  /** `answers`: Nova's status for each guest. It lists only `here` on this host, and `deleted` is gone at the second listing. */
  function guests(answers: Readonly<Record<string, number>>): string {
    const directory = '/usr/local/lib/hastack/compare-guests';
    const libvirt = `from types import SimpleNamespace as Mock
VIR_DOMAIN_PAUSED = VIR_DOMAIN_PAUSED_USER = 3
XML = """<domain><metadata><n:instance xmlns:n="n"><n:name>%s&#10;$(id)</n:name></n:instance></metadata>
<devices><disk><driver type="qcow2"/><target dev="vda"/><source file="${root}/disk"/></disk></devices></domain>"""
ids = ${JSON.stringify(Object.keys(answers))}
def openReadOnly(uri):
    found = [Mock(XMLDesc=lambda: XML, UUIDString=each.strip, isActive=lambda: 1, state=lambda: (1, 1)) for each in ids]
    ids[:] = [each for each in ids if each != "deleted"]
    return Mock(listAllDomains=lambda: found)`;
    const nova = `from types import SimpleNamespace as Mock
def get(path, **options):
    if path == "/servers":
        return Mock(json=lambda: {"servers": [{"id": "here"}]})
    code = ${JSON.stringify(answers)}[path.split("/")[-1]]
    return Mock(status_code=code, json=lambda: {"itemNotFound": {}}, raise_for_status=lambda: code < 400 or exit(1))
def api(config):
    return Mock(get=get)`;
    put(`${directory}/libvirt.py`, libvirt);
    put(`${directory}/nova_api.py`, nova);
    return compared(GUEST_RECORDS);
  }

  it('are listed without a record, with their names as text, and no longer when Nova fails', () => {
    expect(guests({ here: 200, newer: 404 })).toBe(
      `1 guest without a record in Nova: newer ("%s\\n$(id)", running). ${GUEST_RECORDS.fix}\n`,
    );
    expect(guests({ newer: 500 })).toMatch(/^0 not compared/);
  });

  it('keep their base image, which Nova would remove after a day', () => {
    const base = join(root, 'base');
    put('/base', '');
    utimesSync(base, 0, 0);
    const header = Buffer.alloc(104);
    header.writeBigUInt64BE(104n, 8);
    header.writeUInt32BE(base.length, 16);
    writeFileSync(join(root, 'disk'), Buffer.concat([header, Buffer.from(base)]));
    guests({ here: 200 });
    expect(statSync(base).mtimeMs).toBe(0);
    guests({ newer: 404 });
    expect(statSync(base).mtimeMs).toBeGreaterThan(0);
  });

  it('are not listed while they move or are deleted', () => {
    expect(guests({ here: 500, moving: 200, deleted: 404 })).toBe('0 no difference\n');
  });

  it('are counted beyond twenty', () => {
    const many = Object.fromEntries(Array.from({ length: 23 }, (_, index) => [`g${index}`, 404]));
    expect(guests(many)).toMatch(/^1 .*, g19 \S+ running\) and 3 more in \S+compare-guests\. Give.*\n$/);
  });
});

describe('volumes', () => {
  const ID = '0a1b2c3d-0000-4000-8000-000000000001';
  const SETTLED = { size: 1, status: 'in-use', migration_status: null as string | null, deleted: 0 };
  // The real query, in SQLite. Each call takes the next row.
  const DATABASE = `#!/usr/bin/env python3
import json, pathlib, sqlite3, sys
state = pathlib.Path(sys.argv[0] + ".json")
row, *rest = json.loads(state.read_text())
state.write_text(json.dumps(rest))
db = sqlite3.connect(":memory:")
db.executescript("ATTACH ':memory:' AS cinder; CREATE TABLE cinder.volumes (id, _name_id, size, status, migration_status, deleted)")
db.execute("INSERT INTO cinder.volumes VALUES ('v', '${ID}', :size, :status, :migration_status, :deleted)", row)
for found in db.execute(sys.argv[-1]): print(*found, sep="\\t")`;

  function volumes(gib: number, before: Partial<typeof SETTLED>, after = before): string {
    put('/etc/cinder/cinder.conf', '[DEFAULT]\nenabled_backends = lvm\n[lvm]\nvolume_group = g\n');
    put('/bin/lvs', `#!/bin/sh\necho volume-${ID} ${gib * 2 ** 30}`);
    put('/bin/mariadb', DATABASE);
    put('/bin/mariadb.json', JSON.stringify([before, before, after, after].map((row) => ({ ...SETTLED, ...row }))));
    return compared(VOLUME_RECORDS);
  }

  it('are listed when larger or smaller than their record, and no longer when the database is down', () => {
    expect(volumes(3, {})).toMatch(/^1 .*: v \(3 GiB, recorded as 1 GiB\)\. Without/);
    expect(volumes(1, { deleted: 1 })).toContain(`${ID} (1 GiB, no record)`);
    expect(volumes(1, { size: 2, migration_status: 'success' })).toContain('v (1 GiB, recorded as 2 GiB)');
    put('/bin/mariadb', '#!/bin/sh\nexit 1');
    expect(compared(VOLUME_RECORDS)).toMatch(/^0 not compared/);
  });

  it.each([
    ['encrypted', 1 + 1 / 64, {}, {}],
    ['adopted and rounded up', 0.5, {}, {}],
    ['extending', 3, { status: 'extending' }, { status: 'extending' }],
    ['extended during the comparison', 3, {}, { size: 3 }],
    ['migrating', 3, { migration_status: 'migrating' }, { migration_status: 'migrating' }],
    ['deleted', 3, {}, { deleted: 1 }],
    ['created', 1, { deleted: 1 }, {}],
  ])('are not listed when %s', (_name, gib, before, after) => {
    expect(volumes(gib, before, after)).toBe('0 no difference\n');
  });
});
