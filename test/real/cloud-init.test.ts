// One of three controllers is a machine that cloud-init and DHCP set up at every boot. In order.
//   npm run real -- test/real/cloud-init.test.ts
import { type ChildProcess, spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import type { Lab } from '../../src/lab/context.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { packageProxyUrl } from '../../src/lab/package-cache.ts';
import { power } from '../../src/lab/power.ts';
import { MINUTES } from './support/lab-tools.ts';
import { TestCloud } from './support/test-cloud.ts';
import { soon } from './support/twin-cloud.ts';

const MACHINE = 'ctl3';
const ADDRESS = 'ip -4 -o address show dev eno1 to 10.10.1.13';

let cloud: TestCloud;
let lab: Lab;
let dhcp: ChildProcess | undefined;

async function onMachine(text: string): Promise<string> {
  const { code, stdout, stderr } = await consoleRun(lab, MACHINE, { text: `set -e\n${text}`, timeout: 900 });
  if (code !== 0) throw new Error(`exit status ${code}: ${stderr}${stdout}`);
  return stdout;
}

/** Leases last two minutes, so they are renewed through hastack's firewall during the test. */
async function serveDhcp(): Promise<ChildProcess> {
  const mac = (await onMachine('cat /sys/class/net/eno1/address')).trim();
  const options = `--no-daemon --conf-file=/dev/null --port=0 --leasefile-ro --interface=br-management --bind-interfaces
--dhcp-authoritative --dhcp-range=10.10.1.0,static --dhcp-host=${mac},10.10.1.13,2m`;
  const [program, ...words] = inLab(lab.names, ['dnsmasq', ...options.split(/\s/)]);
  return spawn(program, words, { stdio: 'ignore' });
}

async function powerCycle(): Promise<void> {
  await power(lab, MACHINE, { action: 'reset', bootSeconds: 0 });
  await soon('cloud-init has finished', async () => onMachine('test -e /run/cloud-init/result.json'), 10 * MINUTES);
}

describe('a controller with cloud-init and DHCP', { timeout: 45 * MINUTES }, () => {
  beforeAll(async () => {
    cloud = await TestCloud.open(await readFile(new URL('specs/cloud-init.yaml', import.meta.url), 'utf8'));
    await cloud.up();
    lab = await cloud.lab();
    dhcp = await serveDhcp();
  }, 45 * MINUTES);
  afterAll(async () => {
    dhcp?.kill();
    await cloud.close();
  });

  it('gets its address by DHCP, and /etc/hosts from cloud-init', async () => {
    const script = await readFile(new URL('support/cloud-image.sh', import.meta.url), 'utf8');
    await onMachine(`set -- ${packageProxyUrl(lab.cluster)}\n{\n${script}} </dev/null`);
    await powerCycle();
    expect(await onMachine(ADDRESS)).toContain('dynamic');
    expect(await onMachine('cat /etc/hosts')).toMatch(/manage_etc_hosts[^]*127\.0\.1\.1 ctl3/);
  });

  it('is deployed', async () => void (await cloud.hastack('apply')));

  it('rejoins after a reboot, and the plan stays empty', async () => {
    await cloud.hastack(`maintenance --reboot --yes ${MACHINE}`);
    await soon('cloud-init has finished', async () => onMachine('test -e /run/cloud-init/result.json'));
    expect(await onMachine(ADDRESS)).toContain('dynamic');
    await soon('healthy', async () => cloud.hastack('status'), 10 * MINUTES);
    expect(await onMachine('getent hosts ctl3 ctl1')).toMatch(/^10\.10\.1\.13\s+ctl3\n10\.10\.1\.11\s+ctl1\n$/);
    expect(await onMachine('systemctl list-units --failed --no-legend')).toBe('');
    await cloud.hastack('plan --detailed-exitcode');
  });

  it('keeps its address without DHCP once prepare.network has taken over, also after a power cut', async () => {
    // The takeover refuses to lose name servers that come from DHCP, and twins ignore `dns:`.
    await onMachine('rm /etc/resolv.conf; : >/etc/resolv.conf');
    await cloud.hastack(`maintenance --yes ${MACHINE}`);
    await cloud.withEdit((spec) => `${spec}prepare: { network: true }\n`, `apply --yes --limit ${MACHINE}`);
    dhcp?.kill();
    await powerCycle();
    expect(await onMachine(`${ADDRESS}; ip route show default`)).toMatch(/forever\ndefault via 10\.10\.1\.254 /);
  });
});
