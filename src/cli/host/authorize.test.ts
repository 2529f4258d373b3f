// The key that is installed, on which hosts, and the script that installs it.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { runShell } from '../../../test/support/run-shell.ts';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { authorizeFlow } from '../../operations/authorize/flow.ts';
import { HastackError } from '../../model/error.ts';
import { authorizeCommand } from '../../remote/authorize.ts';
import type { Session, Transport } from '../../remote/transport.ts';
import { fakeWorld } from '../fake-world.ts';
import { runCli } from '../run.ts';

const KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 anna's $laptop";
const root = mkdtempSync(join(tmpdir(), 'hastack-authorize-'));
afterAll(() => rmSync(root, { recursive: true }));

it.each([
  [undefined, 'there is no public key at my.pub'],
  ['-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n', 'my.pub is not one public key'],
  [`${KEY}\n${KEY}\n`, 'my.pub is not one public key'],
  [`${KEY}\n`, 'passwords need a terminal'],
])('refuses %j without a terminal', async (text, says) => {
  const world = fakeWorld();
  if (text !== undefined) world.disk.set('my.pub', text);
  expect(await runCli(['host', 'authorize', '--key', 'my.pub', 'examples/pacemaker-all.yaml'], world)).toBe(2);
  expect(world.printed.err).toContain(says);
});

it('asks only where the key is missing, and believes only its own login', async () => {
  const accepting = new Set(['ctl1']);
  const transport: Transport = {
    async connect(host) {
      if (accepting.has(host)) return { close: async () => undefined } as unknown as Session;
      throw new HastackError({ code: 'unreachable', message: 'no key', hint: 'Load it.' });
    },
  };
  const asked: string[] = [];
  const attach = async (host: string, argv: readonly string[]): Promise<number> => {
    asked.push(argv.slice(-4, -1).join(' '));
    if (host === 'ctl3') accepting.add(host);
    return 0;
  };
  const input = { cluster: sampleCluster(), stateRoot: root, clock: fakeWorld().clock, transport };
  expect(await authorizeFlow(input, { user: 'anna', key: KEY, attach })).toEqual([
    { host: 'ctl1', outcome: 'accepted already' },
    { host: 'ctl2', outcome: 'failed', why: 'no key. Load it.' },
    { host: 'ctl3', outcome: 'installed' },
  ]);
  expect(asked).toEqual(['-l anna ctl2', '-l anna ctl3']);
});

it('adds the key once and keeps the others', () => {
  const file = join(root, '.ssh/authorized_keys');
  mkdirSync(join(root, '.ssh'));
  writeFileSync(file, `# ${KEY}\nssh-rsa AAAAother`);
  writeFileSync(join(root, 'id'), '#!/bin/sh\necho 0\n', { mode: 0o755 });
  writeFileSync(join(root, 'runuser'), `#!/bin/sh\nshift 3; HOME=${root} exec "$@"\n`, { mode: 0o755 });
  const script = `PATH=${root}:$PATH; ${authorizeCommand(KEY, { user: 'root', sudo: false })}`;
  expect([runShell(script).code, runShell(script).code]).toEqual([0, 0]);
  expect(readFileSync(file, 'utf8')).toBe(`# ${KEY}\nssh-rsa AAAAother\n${KEY}\n`);
});
