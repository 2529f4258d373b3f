// Kernel settings, host name, guarded commands and the firewall table on a booted Debian without network.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  armScript,
  confirmScript,
  GIVEN_UP,
  parseGivenUp,
  parseUnconfirmed,
  readGivenUp,
  readUnconfirmed,
  startTimer,
  TAKEN_BACK,
} from '../../src/engine/undo-scripts.ts';
import { undoOf } from '../../src/engine/undo.ts';
import { wayIn } from '../../src/facts/way-in.ts';
import { fileKind } from '../../src/resources/file-kind.ts';
import { file } from '../../src/resources/file.ts';
import { hostname, hostnameKind } from '../../src/resources/hostname.ts';
import { nftTable, nftablesKind } from '../../src/resources/nftables.ts';
import { resourceKinds } from '../../src/resources/registry.ts';
import { runKind, runOnce } from '../../src/resources/run.ts';
import { sysctlKind, sysctlValue } from '../../src/resources/sysctl.ts';
import { bootHost, whyNoHost } from '../support/nspawn-host.ts';
import type { NspawnHost } from '../support/nspawn-host.ts';
import { host, runShell } from '../support/run-shell.ts';

describe.skipIf(whyNoHost() !== undefined)('on a booted host', () => {
  let machine: NspawnHost | undefined;
  const shell = (): readonly string[] => machine?.command ?? ['false'];
  const run = (script: string) => runShell(script, shell());

  beforeAll(async () => {
    machine = await bootHost();
  });
  afterAll(() => machine?.stop());

  it('sets kernel settings it can write, and says which it cannot', () => {
    const sysctls = () => host(sysctlKind, shell());
    const wanted = [
      sysctlValue('net.ipv4.ip_nonlocal_bind', '1'),
      sysctlValue('net.ipv4.ip_local_port_range', '20000 60999'),
      sysctlValue('vm.swappiness', '1'),
      sysctlValue('net.bridge.no-such-key', '1'),
    ];
    const applicable = () =>
      sysctls()
        .read(wanted)
        .map((reading, index) => sysctlKind.notApplicable?.(wanted[index]?.desired ?? { key: '', value: '' }, reading));
    expect(applicable()).toEqual([
      undefined,
      undefined,
      expect.stringMatching(/^vm.swappiness is read-only here \(\d+\)$/),
      'this host has no net.bridge.no-such-key',
    ]);
    expect(sysctls().plan(wanted)).toEqual([
      { action: 'update', reason: '0 → 1' },
      { action: 'update', reason: '32768 60999 → 20000 60999' },
      undefined,
      undefined,
    ]);
    expect(sysctls().apply(wanted)).toMatchObject([{ code: 0 }, { code: 0 }]);
    expect(sysctls().plan(wanted)).toEqual([undefined, undefined, undefined, undefined]);
    expect(run('cat /proc/sys/net/ipv4/ip_local_port_range').stdout).toBe('20000\t60999\n');
    const [refused] = sysctls().apply([sysctlValue('net.ipv4.ip_local_port_range', '9 1')]);
    expect(refused?.code).toBe(1);
    expect(refused?.stderr).toContain('the kernel refuses net.ipv4.ip_local_port_range = 9 1');
  });

  it('names the host, now and at boot', () => {
    const names = () => host(hostnameKind, shell());
    expect(names().plan([hostname('ctl1')])[0]?.reason).toMatch(/ → ctl1$/);
    expect(names().apply([hostname('ctl1')])).toMatchObject([{ code: 0, stderr: '' }]);
    expect(run('hostname; cat /etc/hostname').stdout).toBe('ctl1\nctl1\n');
    expect(names().plan([hostname('ctl1')])).toEqual([undefined]);
    run('hostname other');
    expect(names().plan([hostname('ctl1')])).toEqual([{ action: 'update', reason: 'other → ctl1' }]);
  });

  it('runs a command once per stamp, and again after a failure', () => {
    const runs = () => host(runKind, shell());
    const wanted = (stamp: string, script = 'echo done >>/tmp/ran; cat') => [runOnce({ name: 'test', stamp, script })];
    expect(runs().plan(wanted('a'))).toEqual([{ action: 'run', reason: 'not run yet' }]);
    expect(runs().apply(wanted('a', 'false; echo not here >>/tmp/ran'))).toMatchObject([{ code: 1 }]);
    expect(runs().apply(wanted('a'))).toMatchObject([{ code: 0, stdout: '' }]);
    expect(runs().apply(wanted('a'))).toEqual([]);
    expect(runs().plan(wanted("it's b"))).toEqual([{ action: 'run', reason: 'what it depends on changed' }]);
    expect(runs().apply(wanted("it's b"))).toMatchObject([{ code: 0 }]);
    expect(runs().plan(wanted("it's b"))).toEqual([undefined]);
    expect(run('cat /tmp/ran').stdout).toBe('done\ndone\n');
  });

  it('asks the check of a command, alone and with a stamp', () => {
    const runs = () => host(runKind, shell());
    const wanted = [
      runOnce({ name: 'check', unless: 'test -e /tmp/there; exit $?', script: 'touch /tmp/there' }),
      runOnce({ name: 'both', stamp: '1', unless: 'test -e /tmp/there', script: 'touch /tmp/there' }),
    ];
    const needed = { action: 'run', reason: 'its check says it is needed' };
    expect(runs().plan(wanted)).toEqual([needed, needed]);
    runs().apply(wanted);
    expect(runs().plan(wanted)).toEqual([undefined, undefined]);
    run('rm /tmp/there');
    expect(runs().plan(wanted)).toEqual([needed, needed]);
  });

  it('says which interfaces carry addresses, the default route and ssh, and which are ports already', () => {
    const made = run(`set -e
ip link add uplink type veth peer name spare; ip link add taken type veth peer name other
for name in uplink spare taken other; do ip link set $name up; done
ip link add br0 type bridge; ip link set taken master br0
ip address add 192.0.2.1/24 dev uplink; ip address add 198.51.100.1/24 dev taken; ip address add 2001:db8::1/64 dev spare
ip route add default via 192.0.2.254`);
    expect(made).toMatchObject({ code: 0, stderr: '' });
    const from = 'SSH_CONNECTION=192.0.2.9 50000 192.0.2.1 22';
    const { stdout } = runShell(wayIn.read().text, [...shell().slice(0, -1), 'env', from, 'sh']);
    expect(wayIn.parse(stdout).toSorted((a, b) => (a.interface < b.interface ? 1 : -1))).toEqual([
      { interface: 'uplink', addresses: ['192.0.2.1/24'], defaultRoute: true, ssh: true },
      { interface: 'spare', addresses: ['2001:db8::1/64'], defaultRoute: false, ssh: false },
    ]);
    run('for name in uplink taken br0; do ip link del $name; done');
  });

  describe('the firewall table', () => {
    const tables = () => host(nftablesKind, shell());
    const table = (port: number) =>
      nftTable({
        family: 'inet',
        name: 'hastack',
        ruleset: `set members { type ipv4_addr; elements = { 10.0.0.1, 10.0.0.2 } }\nchain input {\n type filter hook input priority filter; policy accept;\n ip saddr @members tcp dport ${port} counter accept\n}\n`,
      });
    const loaded = () => /dport (\d+)/.exec(run('nft list table inet hastack').stdout)?.[1];

    it('is loaded and is stable then', () => {
      run("nft 'add table ip other'");
      expect(tables().plan([table(1)])).toEqual([{ action: 'create', reason: 'not loaded' }]);
      expect(tables().apply([table(1)])).toMatchObject([{ code: 0, stderr: '' }]);
      expect(tables().plan([table(1)])).toEqual([undefined]);
      expect(run('ping -c 1 127.0.0.1 >/dev/null; nft list tables').stdout).toEqual(
        expect.stringMatching(/^table ip other$/m),
      );
      expect(tables().plan([table(1)])).toEqual([undefined]);
    });

    it('sees rules that were changed by hand, and a flush', () => {
      run("nft 'add rule inet hastack input tcp dport 99 drop'");
      expect(tables().plan([table(1)])).toEqual([{ action: 'update', reason: 'rules were changed by hand' }]);
      tables().apply([table(1)]);
      expect(tables().plan([table(1)])).toEqual([undefined]);
      run('nft delete table inet hastack');
      expect(tables().plan([table(1)])).toEqual([{ action: 'create', reason: 'not loaded' }]);
      tables().apply([table(1)]);
      run('nft flush ruleset; nft -f /etc/hastack/nftables/inet-hastack.nft');
      expect(tables().plan([table(1)])).toEqual([undefined]);
    });

    it('keeps the old table when nft refuses the new one', () => {
      const wrong = nftTable({ family: 'inet', name: 'hastack', ruleset: 'chain input { nonsense }' });
      const [result] = tables().apply([wrong]);
      expect(result?.code).toBe(1);
      expect(result?.stderr).toContain('nft refuses the ruleset, the old one stays');
      expect(loaded()).toBe('1');
    });

    describe('and other ways in', () => {
      const setting = (value: string) => sysctlValue('net.ipv4.conf.all.rp_filter', value);
      const names = (text: string) => file({ path: '/etc/hosts', content: text, guarded: true });
      const all = (port: number) => [table(port), setting('2'), names('new\n')];
      const state = () => [loaded(), run('cat /proc/sys/net/ipv4/conf/all/rp_filter /etc/hosts').stdout];
      const waits = () => [...parseUnconfirmed(run(readUnconfirmed()).stdout)];
      /** As the engine does; `from`: the connection of ssh it comes over. */
      const change = (port: number, from = '') => {
        const steps = all(port).flatMap((resource) => undoOf(resourceKinds, resource) ?? []);
        expect(steps).toHaveLength(3);
        expect(over(from, armScript(steps))).toMatchObject({ code: 0, stderr: '' });
        tables().apply([table(port)]);
        host(sysctlKind, shell()).apply([setting('2')]);
        host(fileKind, shell()).apply([names('new\n')]);
        expect(run(startTimer())).toMatchObject({ code: 0, stderr: '' });
      };
      /** In a process whose environment is that of a shell behind sshd. */
      const over = (connection: string, script: string) =>
        runShell(script, [...shell().slice(0, -1), 'env', `SSH_CONNECTION=${connection}`, 'sh']);

      beforeAll(() => {
        tables().apply([table(1)]);
        run("printf 'old\\n' >/etc/hosts; echo 0 >/proc/sys/net/ipv4/conf/all/rp_filter");
      });

      it('come back as they were, also after a second unconfirmed change', () => {
        const before = state();
        change(2);
        change(3);
        expect(state()).toEqual(['3', '2\nnew\n']);
        expect(waits()).toEqual(all(3).map(({ id }) => id));
        expect(run('systemctl start hastack-undo')).toMatchObject({ code: 0, stderr: '' });
        expect(state()).toEqual(before);
        expect(waits()).toEqual([]);
        expect(run('grep dport /etc/hastack/nftables/inet-hastack.nft').stdout).toContain('dport 1 ');
        expect(run(confirmScript())).toMatchObject({ code: TAKEN_BACK, stderr: '' });
      });

      it('can be armed many times in a row', () => {
        expect(run(armScript([])).code).toBe(0);
        expect(run(`set -e; for _ in $(seq 8); do ${startTimer()}; done`)).toMatchObject({ code: 0, stderr: '' });
      });

      it('come back by themselves when the time is over', () => {
        const before = state();
        change(2);
        expect(state()).not.toEqual(before);
        const directory = '/run/systemd/system/hastack-undo.timer.d';
        run(`mkdir -p ${directory}; printf '[Timer]\\nOnActiveSec=\\nOnActiveSec=3\\n' >${directory}/test.conf`);
        run(`systemctl daemon-reload; ${startTimer()}`);
        run(`n=0; while [ -n "$(${readUnconfirmed()})" ]; do n=$((n + 1)); [ $n -lt 200 ] || exit 1; sleep 0.1; done`);
        expect(state()).toEqual(before);
        run(`rm -r ${directory}; systemctl daemon-reload`);
      });

      it('are given up when they keep failing, and the next change goes on', { timeout: 180_000 }, () => {
        const arm = armScript([{ id: 'run:stuck', text: "echo 'echo no NIC; false'" }]);
        expect(run(arm)).toMatchObject({ code: 0, stderr: '' });
        expect(run('systemctl start hastack-undo').code).toBe(1);
        expect(run('systemctl show -P SubState hastack-undo').stdout).toMatch(/^(?:failed|dead)\n$/);
        expect([...parseGivenUp(run(readGivenUp()).stdout)]).toEqual([['run:stuck', 'no NIC']]);
        expect(run(confirmScript()).code).toBe(GIVEN_UP);
        expect(over('10.0.0.9 50000 10.0.0.1 22', arm)).toMatchObject({ code: 0, stderr: '' });
        expect(over('10.0.0.9 50002 10.0.0.1 22', confirmScript()).code).toBe(0);
        expect(run(`${readGivenUp()}\nsystemctl is-active hastack-undo`).stdout).toBe('inactive\n');
      });

      it('stay when a new connection confirms them, and not when the old one does', () => {
        change(2, '10.0.0.9 50000 10.0.0.1 22');
        expect(over('10.0.0.9 50000 10.0.0.1 22', confirmScript())).toMatchObject({
          stderr: 'this is the connection over which the change was made\n',
        });
        expect(waits()).toHaveLength(3);
        expect(over('10.0.0.9 50002 10.0.0.1 22', confirmScript())).toMatchObject({ code: 0, stderr: '' });
        expect(waits()).toEqual([]);
        expect(run('systemctl is-active hastack-undo.timer').stdout).toBe('inactive\n');
        expect(run('systemctl start hastack-undo').code).toBe(0);
        expect(state()).toEqual(['2', '2\nnew\n']);
      });
    });

    it('is not applicable where nftables does not work', () => {
      const limited = host(nftablesKind, [
        ...shell().slice(0, -1),
        'setpriv',
        '--bounding-set',
        '-net_admin',
        '--inh-caps',
        '-net_admin',
        'sh',
      ]);
      const [reading] = limited.read([table(1)]);
      expect(reading && nftablesKind.notApplicable?.(table(1).desired, reading)).toMatch(
        /^nftables does not work on this host: .*not permitted/,
      );
      expect(limited.plan([table(1)])).toEqual([undefined]);
    });
  });
});
