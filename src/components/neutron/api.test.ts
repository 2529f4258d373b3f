import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

it('replays only lost events of instance ports that are still up, once, despite a database error', () => {
  const { stdout, stderr } = spawnSync('python3', [join(import.meta.dirname, 'testing/replay.py')], {
    encoding: 'utf8',
  });
  expect(stderr).toContain('the database is failing over');
  expect(stdout).toBe('lost reconnected\n');
}, 60_000);
