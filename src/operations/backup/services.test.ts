import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { startSteps } from './services.ts';

it.each([
  { failures: 0, status: 0, calls: 1 },
  { failures: 2, status: 0, calls: 3 },
  { failures: 3, status: 123, calls: 3 },
])('exits with $status if starting the services fails $failures times', ({ failures, status, calls }) => {
  const directory = mkdtempSync(join(tmpdir(), 'hastack-services-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'units'), 'nova-conductor\n');
  const systemctl = `#!/bin/sh\necho "$*" >>calls\n[ "$(wc -l <calls)" -gt ${failures} ]\n`;
  writeFileSync(join(directory, 'systemctl'), systemctl, { mode: 0o755 });
  const [step] = startSteps(new Map([['ctl1', ['nova-conductor']]]), directory);
  const options = { cwd: directory, env: { PATH: `${directory}:/usr/bin:/bin` } };
  expect(spawnSync('sh', ['-c', step?.script.text ?? ''], options).status).toBe(status);
  expect(readFileSync(join(directory, 'calls'), 'utf8')).toBe('start nova-conductor\n'.repeat(calls));
});
