// The way into a host, on a booted Debian with a real sshd: a firewall that leaves the operator out is taken back by the
// host, whatever becomes of hastack.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { applyCluster } from '../../src/engine/apply.ts';
import { checkReachable } from '../../src/engine/connect.ts';
import { planCluster } from '../../src/engine/plan.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import { systemRandom } from '../../src/lib/system-random.ts';
import { opensshTransport } from '../../src/remote/openssh.ts';
import { nftTable } from '../../src/resources/nftables.ts';
import { resourceKinds } from '../../src/resources/registry.ts';
import { bootHost, whyNoHost } from '../support/nspawn-host.ts';
import type { NspawnHost } from '../support/nspawn-host.ts';
import { runShell } from '../support/run-shell.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';

describe.skipIf(whyNoHost() !== undefined)('the way into a host', () => {
  let host: NspawnHost;
  let directory = '';

  const on = (script: string): string => {
    const { code, stdout, stderr } = runShell(`set -e\n${script}`, host.command);
    if (code !== 0) throw new Error(`exit status ${code}: ${stderr}${stdout}\n${script}`);
    return stdout;
  };
  const rules = (): string => on('nft list tables; ls /etc/hastack/nftables 2>/dev/null || :');

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'hastack-way-in-'));
    host = await bootHost();
    const key = (name: string) => {
      execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(directory, name)]);
      return readFileSync(join(directory, `${name}.pub`), 'utf8');
    };
    const [own, hostKey] = [key('own'), key('host')];
    writeFileSync(join(directory, 'known_hosts'), `127.0.0.1 ${hostKey}`);
    on(`mkdir -p /root/.ssh; chown root: /root; chmod 700 /root /root/.ssh
printf %s '${own}' >/root/.ssh/authorized_keys
(umask 077; printf %s '${readFileSync(join(directory, 'host'), 'utf8')}' >/etc/ssh/ssh_host_ed25519_key)
systemctl enable ssh; systemctl restart ssh`);
  }, 15 * MINUTES);

  afterAll(async () => {
    await host.stop();
    rmSync(directory, { recursive: true, force: true });
  }, 5 * MINUTES);

  /** Applies a table that lets new connections of ssh in or not. */
  async function apply(verdict: 'accept' | 'drop', signal?: AbortSignal) {
    const table = nftTable({
      family: 'inet',
      name: 'hastack',
      ruleset: `chain input {\n type filter hook input priority filter;\n ct state established accept\n tcp dport 22 ${verdict}\n}\n`,
    });
    // The host has a network of its own, which only processes in there reach.
    const pipe = `const s = require('net').connect(22, '127.0.0.1'); process.stdin.pipe(s).pipe(process.stdout)`;
    const configFile = join(directory, 'user_config');
    const enter = `nsenter --target ${host.command[2]} --net ${process.execPath} -e "${pipe}"`;
    writeFileSync(configFile, `Host *\n  ProxyCommand ${enter}\n`);
    const ssh = { user: 'root', port: 22, sudo: false, configFile, identityFile: join(directory, 'own') };
    const context = {
      transport: opensshTransport({
        hosts: [{ name: 'one', address: '127.0.0.1' }],
        ssh,
        configFile: join(directory, 'ssh_config'),
        knownHosts: join(directory, 'known_hosts'),
        clock: systemClock,
        connectTimeoutSeconds: 60,
      }),
      kinds: resourceKinds,
      clock: systemClock,
      random: systemRandom,
      emit: () => undefined,
      ...(signal === undefined ? {} : { signal }),
    };
    const step = { on: 'each' as const, resources: new Map([['one', [table]]]) };
    const components = [{ id: 'firewall', title: 'Firewall', after: [], steps: [step] }];
    const desired = { hosts: ['one'], lockHosts: ['one'], components };
    const connections = await checkReachable(context, ['one']);
    try {
      return await applyCluster(context, await planCluster(context, desired, connections), connections);
    } finally {
      await connections.close();
    }
  }

  /** Resolves when the host has the rules that leave the operator out. */
  async function cutOff() {
    const stop = new AbortController();
    const ended = apply('drop', stop.signal);
    // The rule, not the table: the kernel lists the empty table for a moment during `nft --check`.
    const loaded = until('the rules are loaded', 300, async () => on('nft list ruleset').includes('dport 22 drop'));
    // A run that ends before has failed, and says why.
    await Promise.race([loaded, ended]);
    return { ended, stop, since: performance.now() };
  }

  async function backWithin60(since: number): Promise<void> {
    await until('the rules are taken back', 120, async () => rules() === '');
    const seconds = (performance.now() - since) / 1000;
    say(`taken back after ${seconds.toFixed(1)} s`);
    expect(seconds).toBeLessThan(60);
  }

  it('comes back within 60 s when a firewall cuts it, and apply says so', { timeout: 10 * MINUTES }, async () => {
    const { ended, since } = await cutOff();
    await backWithin60(since);
    const { ok, failures } = await ended;
    expect([ok, failures.length]).toEqual([false, 1]);
    expect(failures[0]?.message).toMatch(
      /^one: no new ssh connection came through after the change of nftables:inet:hastack \(.*\)\. The host has rolled the change back and is reachable again\. No other host received this change\.$/s,
    );
  });

  it('comes back when hastack is gone before it could confirm', { timeout: 10 * MINUTES }, async () => {
    const { ended, stop, since } = await cutOff();
    stop.abort();
    await ended.catch(() => undefined);
    // What a kill during `nft --check` leaves.
    on('touch /etc/hastack/nftables/inet-hastack.nft.hastack-new');
    await backWithin60(since);
  });

  it('stays with rules that let the operator in', { timeout: 10 * MINUTES }, async () => {
    expect(await apply('accept')).toMatchObject({ ok: true, changed: 1 });
    expect(on('ls /var/lib/hastack/undo/steps')).toBe('');
  });
});
