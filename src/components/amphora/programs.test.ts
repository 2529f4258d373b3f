// What the host programs do after a run that was killed.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';

const python = (...words: string[]) =>
  execFileSync('python3', ['-B', ...words], { cwd: import.meta.dirname, encoding: 'utf8' });

function run(mode: 'check' | 'apply', images: readonly object[]): string {
  const directory = mkdtempSync(join(tmpdir(), 'amphora-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  mkdirSync(join(directory, 'build/root'), { recursive: true });
  writeFileSync(join(directory, 'image'), 'left');
  return python('testing/image_run.py', directory, mode, JSON.stringify(images));
}

describe('the image', () => {
  const ours = {
    id: 'left',
    name: 'hastack-amphora',
    owner: 'service',
    status: 'saving',
    updated_at: new Date().toISOString(),
    hastack_recipe: 'any',
    hastack_host: 'ctl1',
  };

  it('is built in the space that a killed build took', () => {
    expect(run('apply', [])).toContain('PUT /v2/images/of-ctl1/file\nPUT /v2/images/of-ctl1/tags/amphora');
  });

  it.each([{}, { status: 'queued' }, { hastack_host: 'ctl2', updated_at: '2020-01-01T00:00:00Z' }])(
    'of an interrupted upload is deleted, with other uploads locked out: %j',
    (fields) => {
      expect(run('apply', [{ ...ours, ...fields }])).toContain('DELETE /v2/images/left locked');
    },
  );

  it('is kept if it is complete, is not ours, or may still be uploading', () => {
    const others = [
      { status: 'active' },
      { owner: 'tenant' },
      { name: 'snapshot' },
      { hastack_recipe: undefined },
      { hastack_host: 'ctl2' },
    ].map((fields) => Object.assign({}, ours, fields));
    expect(run('apply', others)).not.toContain('DELETE');
  });

  it('is not touched by a check', () => {
    expect(run('check', [ours])).toBe('build and upload the amphora image\n');
  });
});

it("gives TaskFlow's tables the indexes of its migrations, also when it runs twice", () => {
  const onSqlite = `import runpy, sqlite3, sys
from unittest.mock import MagicMock
fake, db = MagicMock(), sqlite3.connect(":memory:")
for name in ("sqlalchemy", "sqlalchemy.dialects.mysql", "taskflow.persistence.backends.sqlalchemy", "configparser"):
    sys.modules[name] = fake
for table in ("logbooks", "flowdetails", "atomdetails"):
    db.execute(f"CREATE TABLE {table} (uuid)")
fake.create_engine().begin().__enter__().exec_driver_sql = lambda sql, *rest: db.execute(sql.replace("%s", "?"), *rest)
for _ in range(2):
    runpy.run_path("programs/job_schema.py")
for row in db.execute("SELECT tbl_name, name FROM sqlite_master WHERE name LIKE '%_idx' ORDER BY 1"):
    print(*row)`;
  expect(python('-c', onSqlite, 'octavia.conf')).toBe(
    'atomdetails taskdetails_uuid_idx\nflowdetails flowdetails_uuid_idx\nlogbooks logbook_uuid_idx\n',
  );
});
