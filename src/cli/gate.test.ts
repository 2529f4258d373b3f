// What cannot or must not be deployed is refused by every command that would deploy it, with the words of `check`, and
// no host is asked. Run through the commands; a host that is asked leaves a file (ssh's ProxyCommand writes it).
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { systemClock } from '../lib/system-clock.ts';
import { initText } from '../spec/init.ts';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

// The machine may be busy with a lab.
vi.setConfig({ testTimeout: 120_000 });

const folders: string[] = [];
afterAll(() => folders.forEach((folder) => rmSync(folder, { recursive: true, force: true })));

async function hastack(command: string, text: string) {
  const folder = mkdtempSync(join(tmpdir(), 'hastack-gate-'));
  folders.push(folder);
  const spec = join(folder, 'cluster.yaml');
  writeFileSync(spec, text.replace('ssh: { user: root }', 'ssh: { user: root, config: ssh_config }'));
  writeFileSync(join(folder, 'ssh_config'), `Host *\n  ProxyCommand sh -c 'touch ${folder}/asked; exit 1'\n`);
  const asked = (): boolean => existsSync(join(folder, 'asked'));
  const stop = new AbortController();
  // Were twins booted by mistake, it would end at once.
  if (/^(lab|rehearse)/.test(command)) stop.abort();
  const world = fakeWorld({ clock: systemClock, interruptible: () => stop.signal });
  // A host was asked: no need to wait for all of them.
  const watch = setInterval(() => asked() && stop.abort(), 50);
  const code = await runCli([...command.split(' '), spec], world).finally(() => clearInterval(watch));
  return { code, said: world.printed.out + world.printed.err, asked: asked() };
}

const REFUSED: readonly { readonly what: string; readonly text: string; readonly says: RegExp }[] = [
  {
    what: 'instances on the interface of ssh',
    text: initText('three-controllers', {}).replace('interface: eno3', 'interface: eno1'),
    says: /management and external are both on eno1 [^]*second NIC, or a VLAN/,
  },
  {
    what: 'a promise that a failure breaks',
    text: initText('three-controllers', {}).replace('within: 10s', 'within: 100ms'),
    says: /The tier critical requires/,
  },
];

describe.each(REFUSED)('$what', ({ text, says }) => {
  it.each(['plan', 'apply --yes', 'rehearse', 'lab up'])('is refused by %s before a host is asked', async (command) => {
    const { code, said, asked } = await hastack(command, text);
    expect(said).toMatch(says);
    expect(code).toBe(2);
    expect(asked).toBe(false);
  });

  it('is critical for check', async () => {
    const { code, said } = await hastack('check', text);
    expect(said).toMatch(says);
    expect(code).toBe(1);
  });
});

it('is asked of a host when the spec is sound', async () => {
  expect(await hastack('plan', initText('three-controllers', {}))).toMatchObject({ asked: true });
});

it('what cannot keep its promise can be simulated and audited', async () => {
  const text = initText('three-controllers', {}).replace('within: 10s', 'within: 100ms');
  expect((await hastack('simulate', text)).said).toContain('identity');
  expect((await hastack('audit --spec', text)).said).toMatch(/\d+ files/);
});

describe('a cluster that runs', () => {
  const NEWER = initText('three-controllers', {}).replace('interface: eno3', 'interface: eno1');

  it.each([
    ['status', undefined],
    ['recover', undefined],
    ['drill --yes', undefined],
    ['backup --to backups', undefined],
    ['restore --from backups', 'there is no identity'],
    ['doctor', undefined],
    ['verify', undefined],
    ['audit --hosts --spec', undefined],
    ['state pull --identity key', 'there is no identity'],
    ['state bmc --yes', 'none of these hosts has a'],
    ['host replace ctl3', undefined],
  ])('is tended by %s, whatever a newer rule finds critical', async (command, next) => {
    const { said, asked } = await hastack(command, NEWER);
    expect(said.match(/warning: .*cluster.yaml:15:60: management and external are both on eno1/g)).toHaveLength(1);
    expect(said).toContain('apply would refuse this spec');
    if (next === undefined) expect(asked).toBe(true);
    else expect(said).toContain(next);
  });

  it.each(['status', 'recover', 'lab down'])(
    'is left alone by %s when the spec mistakes one host for another',
    async (command) => {
      const text = NEWER.replace('management: 10.10.1.12', 'management: 10.10.1.11');
      const { code, said, asked } = await hastack(command, text);
      expect(said).toMatch(/error: .*10.10.1.11 is the address of the host ctl2 and of the host ctl1/);
      expect(said).not.toContain('eno1');
      expect([code, asked]).toEqual([2, false]);
    },
  );
});
