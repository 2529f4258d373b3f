// A bond with a VLAN and a shared bridge, configured by hastack on twins with a kernel of their own. srv1 starts with
// ifupdown, as a plain Debian install does. Each step after `deploy` can run alone on running twins of specs/bonds.yaml:
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/bonds.test.ts -t 'loses a link'
import { spawn } from 'node:child_process';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Status } from '../../src/operations/status/flow.ts';
import { consoleRun } from '../../src/lab/console.ts';
import type { FindingReport } from '../../src/model/finding.ts';
import { MINUTES, pings, say, until } from './support/lab-tools.ts';
import { TWINS, hastack } from './support/running-twins.ts';
import { ROOT, TestCloud } from './support/test-cloud.ts';
import { soon } from './support/twin-cloud.ts';

const HOSTS = ['srv1', 'srv2', 'srv3'];
/** The `hwaddress` of srv1's first NIC. */
const MAC = '02:00:00:81:01:0b';
const NETWORK_CHECKS = /^host\.(network-interface|network-path|mtu|way-in|vip-in-use|router-id)$/;

let cloud: TestCloud;

beforeAll(async () => {
  cloud = await TestCloud.open(await readFile(new URL('specs/bonds.yaml', import.meta.url), 'utf8'));
  if (TWINS === undefined) await cloud.hastack('lab up');
}, 60 * MINUTES);
afterAll(async () => cloud.close(), 10 * MINUTES);

async function on(host: string, text: string): Promise<string> {
  const { code, stdout, stderr } = await consoleRun(await cloud.lab(), host, { text: `set -e\n${text}`, timeout: 600 });
  if (code !== 0) throw new Error(`${host}: exit status ${code}: ${stderr}${stdout}\n${text}`);
  return stdout.trim();
}

async function vlans(host: string): Promise<string> {
  return on(host, 'ls /sys/class/net | grep -F bond0. | xargs');
}

async function networkFindings(): Promise<readonly string[]> {
  const { findings } = JSON.parse(await cloud.hastack('check --hosts --json', { exitCodes: [1] })) as FindingReport;
  return findings.filter(({ rule }) => NETWORK_CHECKS.test(rule)).map(({ message }) => message);
}

async function expectSettled(): Promise<void> {
  const healthy = async (): Promise<void> => {
    expect(JSON.parse(await cloud.hastack('status --json', { exitCodes: [1] })) as Status).toHaveProperty(
      'healthy',
      true,
    );
  };
  await soon('all is healthy', healthy, 10 * MINUTES);
  await cloud.hastack('plan --detailed-exitcode');
}

async function expectLinks(host: string): Promise<void> {
  const number = HOSTS.indexOf(host) + 11;
  expect(await on(host, 'cd /sys/class/net/bond0/bonding; cat mode miimon; xargs -n1 <slaves | sort')).toBe(
    'active-backup 1\n100\neno1\neno2',
  );
  expect(await on(host, 'ls /sys/class/net/hostbr0/brif')).toBe('bond0\nhostbr0-port');
  expect(await on(host, 'ip -d address show bond0.20')).toMatch(
    new RegExp(`mtu 1400 .*802.1Q id 20 .*inet 10.81.20.${number}/24`, 's'),
  );
  expect(await on(host, `ip -o address show to 10.81.1.${number} | awk '{ print $2 }'`)).toBe('hostbr0');
  if (host === 'srv1') expect(await on(host, 'cat /sys/class/net/hostbr0/address')).toBe(MAC);
  // The gateway that ifupdown had, and the lab's route to the BMCs.
  expect(await on(host, 'ip route show via 10.81.1.254')).toMatch(
    host === 'srv1' ? /^default dev hostbr0 / : /^198.18.0.0\/24 dev hostbr0 /,
  );
  expect(await pings(await cloud.lab(), host, host === 'srv2' ? '10.81.20.11' : '10.81.20.12')).toBe(true);
}

async function reset(host: string): Promise<void> {
  const bootId = async (): Promise<string> => on(host, 'cat /proc/sys/kernel/random/boot_id');
  const before = await bootId();
  await cloud.hastack(`lab power reset ${host} --spec`);
  await soon(`${host} has booted`, async () => {
    expect(await bootId()).not.toBe(before);
    await hastack('ssh', '--lab', '--spec', cloud.original, host, '--', 'true');
  });
}

async function whileDrained(host: string, work: () => Promise<void>): Promise<void> {
  await cloud.hastack(`maintenance --yes ${host}`);
  try {
    await work();
  } finally {
    await cloud.hastack(`maintenance --end ${host}`);
  }
}

const wrongVlan = (text: string): string => text.replace('bond0.20', 'bond0.21');

async function killAtWrongVlan(): Promise<void> {
  const spec = `${cloud.original}.${process.pid}.yaml`;
  await writeFile(spec, wrongVlan(await readFile(cloud.original, 'utf8')));
  onTestFinished(async () => rm(spec));
  const words = ['apply', '--lab', '--limit', 'srv3', spec];
  const child = spawn(join(ROOT, 'hastack'), words, { stdio: ['ignore', 'inherit', 'inherit'], detached: true });
  try {
    await until('the wrong VLAN is there', 600, async () => {
      expect(child.exitCode, 'the exit status of apply').toBeNull();
      return (await on('srv3', 'sleep 1; ls /sys/class/net')).includes('bond0.21');
    });
  } finally {
    if (child.exitCode === null) process.kill(-(child.pid ?? expect.unreachable()), 'SIGKILL');
  }
  // The host's program ends with the connection, so only the undo service is left to roll back.
  await on('srv3', 'flock -w 30 /run/hastack-host-network.lock true');
  expect(await vlans('srv3')).toBe('bond0.21');
}

async function expectUndone(): Promise<void> {
  await until('it is undone', 120, async () => (await on('srv3', 'sleep 1; ls /var/lib/hastack/undo/steps')) === '');
  expect(await vlans('srv3')).toBe('bond0.20');
  expect(await on('srv3', 'ls /etc/systemd/network')).not.toContain('bond0.21');
  await expectLinks('srv3');
}

const AS_INSTALLED = `apt-get -o Acquire::http::Proxy="$proxy" update >&2
DEBIAN_FRONTEND=noninteractive apt-get -o Acquire::http::Proxy="$proxy" install -y --no-install-recommends ifupdown >&2
printf 'auto lo eno1\\niface lo inet loopback\\niface eno1 inet static\\n address 10.81.1.11/24\\n gateway 10.81.1.254\\n hwaddress ${MAC}\\n' >/etc/network/interfaces
rm /etc/systemd/network/10-*.network
systemctl disable systemd-networkd.service
sync`;

describe('a bond with a VLAN', { timeout: 60 * MINUTES }, () => {
  it.runIf(TWINS === undefined)('deploy', async () => {
    await on('srv1', `proxy=${(await cloud.lab()).cluster.apt.proxy}\n${AS_INSTALLED}`);
    await reset('srv1');
    expect(await on('srv1', 'ifquery --state eno1; systemctl is-active systemd-networkd || :')).toBe(
      'eno1=eno1\ninactive',
    );
    expect(await networkFindings()).toEqual([]);
    await cloud.hastack('apply');
    expect(await on('srv1', 'cat /etc/network/interfaces')).toContain('#hastack# iface eno1');
  });

  it('is as the spec says', async () => {
    for (const host of HOSTS) await expectLinks(host);
    expect(await networkFindings()).toEqual([]);
    await expectSettled();
  });

  it.each(['srv1', 'srv2'])('survives a reboot of %s', async (host) => {
    await reset(host);
    await soon('the links are back', async () => expectLinks(host));
    await expectSettled();
  });

  // The lab cuts these twins without taking the carrier away (lab/twin.ts), so the NIC is switched off.
  it('goes on when it loses a link', async () => {
    const active = async (): Promise<string> => on('srv2', 'cat /sys/class/net/bond0/bonding/active_slave');
    const lost = await active();
    onTestFinished(async () => void (await on('srv2', `ip link set ${lost} up`)));
    const pinged = on('srv1', 'ping -q -c 100 -i 0.2 10.81.20.12');
    await on('srv2', `sleep 5; ip link set ${lost} down`);
    const received = Number(/(\d+) received/.exec(await pinged)?.[1]);
    say(`${100 - received} of 100 pings lost, 0.2 s apart`);
    expect(received).toBeGreaterThanOrEqual(90);
    expect(await active()).toBe(lost === 'eno1' ? 'eno2' : 'eno1');
    expect(await networkFindings()).toEqual([`${lost} of srv2, part of bond0, is down or has no link.`]);
    await on('srv2', `ip link set ${lost} up`);
    await expectSettled();
  });

  it('is not changed on hosts in service', async () => {
    await expect(cloud.withEdit(wrongVlan, 'apply')).rejects.toThrow(/hosts in service: srv1, srv2, srv3/);
    for (const host of HOSTS) expect(await vlans(host)).toBe('bond0.20');
  });

  it('rolls a wrong VLAN id back', async () => {
    await whileDrained('srv3', async () => {
      await expect(cloud.withEdit(wrongVlan, 'apply --limit srv3')).rejects.toThrow(
        /rolled back: no answer from 10.81.20.11, 10.81.20.12 on replication \(bond0.21\)/,
      );
      expect(await vlans('srv3')).toBe('bond0.20');
      await expectLinks('srv3');
    });
    await expectSettled();
  });

  it('rolls a wrong VLAN id back by the undo timer when hastack is killed', async () => {
    await whileDrained('srv3', async () => {
      await killAtWrongVlan();
      await expectUndone();
    });
    await expectSettled();
  });

  it('rolls a wrong VLAN id back at boot when the power fails too', async () => {
    await whileDrained('srv3', async () => {
      await killAtWrongVlan();
      await reset('srv3');
      await expectUndone();
      expect(await on('srv3', 'systemctl show -P ExecMainStartTimestamp hastack-undo.service')).not.toBe('');
    });
    await expectSettled();
  });

  it('gets another VLAN in service, and loses it on one drained host at a time', async () => {
    const added = (text: string): string =>
      text
        .replace('uses:', '  spare: { cidr: 10.81.30.0/24, interface: bond0.30 }\nuses:')
        .replaceAll(/replication: 10\.81\.20\.(\d+)/g, '$&, spare: 10.81.30.$1');
    const carrierChanges = async (): Promise<string> => on('srv2', 'cat /sys/class/net/bond0/carrier_changes');
    const before = await carrierChanges();
    await cloud.withEdit(added, 'apply');
    expect(await pings(await cloud.lab(), 'srv3', '10.81.30.11')).toBe(true);
    expect(await carrierChanges()).toBe(before);
    for (const host of HOSTS) {
      await whileDrained(host, async () => void (await cloud.hastack(`apply --limit ${host}`)));
      expect(await vlans(host)).toBe('bond0.20');
    }
    await cloud.hastack('apply');
    await expectSettled();
  });

  it('tuned gets its profile and leaves the kernel settings', async () => {
    const tuned = (text: string): string => text.replace('  network: true', '$&\n  tuned: true');
    await cloud.withEdit(tuned, 'apply');
    await cloud.withEdit(tuned, 'plan --detailed-exitcode');
    expect(await on('srv1', 'tuned-adm active; sysctl -n vm.swappiness')).toMatch(/throughput-performance\n1$/);
  });
});
