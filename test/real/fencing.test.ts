// Only a host that a majority cannot reach is fenced, and `apply` accepts only fencing that works. On deployed, healthy twins:
//   HASTACK_TWINS=campaigns/instance-ha.yaml npx vitest run --project real test/real/fencing.test.ts
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { linkUses } from '../../src/components/pacemaker/corosync.ts';
import type { Status } from '../../src/operations/status/flow.ts';
import { hostsWithRole } from '../../src/model/cluster.ts';
import { remoteHosts } from '../../src/model/remote-hosts.ts';
import { checkSpec, requireCluster } from '../../src/spec/check.ts';
import { MINUTES, until } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, json, on } from './support/running-twins.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';

withResidentTenant({ mayReboot: true });

const text = readFileSync(TWINS ?? new URL('../../campaigns/instance-ha.yaml', import.meta.url), 'utf8');
const cluster = requireCluster(checkSpec(text, SPEC));
const members = hostsWithRole(cluster, 'control').map(({ name }) => name);
const remotes = remoteHosts(cluster).map(({ name }) => name);
const nodes = [...members, ...remotes];
const internal = cluster.uses.internal ?? '';
const links = cluster.hosts.flatMap(({ name, addresses }) =>
  Object.keys(addresses).map((network) => [name, network] as const),
);

describe.skipIf(TWINS === undefined)('fencing', { timeout: 20 * MINUTES }, () => {
  it('apply refuses swapped BMC addresses', async () => {
    const [a = '', b = ''] = cluster.hosts.flatMap(({ bmc }) => bmc?.address ?? []).slice(-2);
    // Beside the spec, so that it has the same state and twins.
    const swapped = `${SPEC}.swapped.yaml`;
    writeFileSync(
      swapped,
      text.replaceAll(/[\d.]+/g, (word) => ({ [a]: b, [b]: a })[word] ?? word),
    );
    onTestFinished(() => rmSync(swapped));
    // First read-only: twins without an identity must not get the swapped addresses.
    expect(await failure('check', '--hosts', '--lab', swapped)).toContain('belongs to another server');
    const devices = async (): Promise<readonly string[]> => onMembers('cibadmin --query --scope resources');
    const before = await devices();
    expect(await failure('apply', '--lab', swapped)).toMatch(
      /^exit 2 .*belongs to another server: it reports the UUID/,
    );
    expect(await devices()).toEqual(before);
  });

  it('apply fails while a BMC is unreachable, and its device backs off', async () => {
    const target = nodes.at(-1) ?? '';
    const route = `unreachable ${cluster.hosts.find(({ name }) => name === target)?.bmc?.address}`;
    const since = Math.floor(Date.now() / 1000);
    await onMembers(`ip route add ${route}`);
    try {
      await on(members[0] ?? '', `crm_resource --refresh --resource fence-${target}`);
      expect(await failure('apply', '--lab', SPEC)).toMatch(new RegExp(`^exit 4 .*no controller can fence ${target}`));
      await sleep(30_000);
      const starts = await onMembers(
        `journalctl -u pacemaker --since @${since} | grep -c 'Result of start operation for fence-${target} ' || :`,
      );
      const most = Math.max(...starts.map(Number));
      expect(most).toBeGreaterThan(0);
      expect(most).toBeLessThanOrEqual(2 + (Date.now() / 1000 - since) / 120);
    } finally {
      await onMembers(`ip route del ${route}`);
    }
    await hastack('apply', '--lab', SPEC);
    expect((await json<Status>('status')).pacemaker?.fencing.ready).toBe(true);
  });

  it.each(links)('cut %s %s', async (host, network) => {
    const hasOneLink = remotes.includes(host) || (members.includes(host) && linkUses(cluster).length === 1);
    expect(await fencedByCut([host], network)).toEqual(network === internal && hasOneLink ? [host] : []);
  });

  it('cut the whole internal network', async () => {
    expect(await fencedByCut(nodes, internal)).toEqual([]);
  });

  it.skipIf(remotes.length < 2)('cut all compute hosts', async () => {
    expect(await fencedByCut(remotes, internal)).toEqual([]);
    const logs = await onMembers('journalctl -u hastack-fence-monitor --since -15min');
    expect(logs.join('')).toContain('is not fenced: more than half');
  });
});

/** The hosts that lost their power during a cut of 60 s, or before the cluster was healthy again unattended. */
async function fencedByCut(hosts: readonly string[], network: string): Promise<readonly string[]> {
  const boots = async (): Promise<readonly string[]> =>
    Promise.all(nodes.map(async (host) => on(host, 'cat /proc/sys/kernel/random/boot_id')));
  const before = await boots();
  await Promise.all(hosts.map(async (host) => hastack('lab', 'cut', '--spec', SPEC, '--for', '60', host, network)));
  await sleep(65_000);
  await until('all is healthy', 600, async () => (await json<Status>('status')).healthy);
  const after = await boots();
  return nodes.filter((_host, index) => before[index] !== after[index]);
}

async function onMembers(script: string): Promise<readonly string[]> {
  return Promise.all(members.map(async (host) => on(host, script)));
}

/** Exit code and output on one line. */
async function failure(...words: readonly string[]): Promise<string> {
  return hastack(...words).then(
    () => 'exit 0',
    ({ code, stdout, stderr }: Record<string, string>) => `exit ${code} ${stdout} ${stderr}`.replaceAll(/\s+/g, ' '),
  );
}
