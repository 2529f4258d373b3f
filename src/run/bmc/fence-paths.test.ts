// The script in a real shell, with an agent that says what fence_redfish does, and what the check makes of it.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { CheckInput, FencePath } from '../../checks/check.ts';
import fencing from '../../checks/fencing.ts';
import type { Script } from '../../model/resource.ts';
import type { Deployed } from '../context.ts';
import { fencePathsFrom } from './fence-paths.ts';

const AGENT = `#!/bin/sh
case $(cat) in
  *username=well*action=status) echo 'Status: ON' ;;
  *username=other*) echo 'Status: OFF'; exit 2 ;;
  *) echo '2026-01-01 00:00:00,000 ERROR: Unable to connect/login to fencing device' >&2; exit 1 ;;
esac
`;

const hosts = ['self', 'well', 'other', 'locked', 'new'].map((name) => ({
  name,
  bmc: { kind: name === 'new' ? 'ipmi' : 'redfish', address: 'board.invalid', port: 443, user: name },
}));

function judged(fencePaths: readonly FencePath[]) {
  const facts = new Map(hosts.map(({ name }) => [name, {}]));
  return fencing.check({ cluster: { hosts }, facts, fencePaths } as unknown as CheckInput);
}

it('finds a board that refuses and one of another server, and says what it could not try', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'fence-paths-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'fence_redfish'), AGENT, { mode: 0o755 });
  for (const name of ['well', 'other', 'locked']) writeFileSync(join(directory, name), '', { mode: 0o700 });
  const run = async ({ text }: Script) => {
    const input = `PATH=${directory}:$PATH\n${text.replaceAll('/etc/hastack/fencing', directory)}`;
    return { ...spawnSync('sh', { input, encoding: 'utf8' }), code: 0 };
  };
  const deployed = [{ component: { id: 'pacemaker' }, hosts }] as unknown as readonly Deployed[];
  expect(judged(await fencePathsFrom({ host: 'self', run }, deployed))).toMatchObject([
    { message: 'other answers, and its board says that it is off.' },
    { message: 'self cannot fence locked: Unable to connect/login to fencing device.' },
    { missing: expect.stringContaining('passwords on self') },
  ]);
});

it('only warns as long as another member can fence the host', () => {
  const fails = { from: 'self', target: 'well', result: 'fails', said: '' } as const;
  expect(judged([fails])[0]).not.toHaveProperty('severity');
  expect(judged([fails, { ...fails, from: 'other', result: 'on' }])).toMatchObject([{ severity: 'warning' }]);
});
