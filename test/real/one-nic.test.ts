// Three servers with one NIC each and no BMC, from `hastack init` without editing. The tenant's instances are reached
// at their floating IPs from outside. Each step can run alone:
//   HASTACK_DEPLOY=no-bmc npm run real -- test/real/one-nic.test.ts
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/one-nic.test.ts -t 'reboot'
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import { MINUTES } from './support/lab-tools.ts';
import { TWINS } from './support/running-twins.ts';
import { loadState } from './support/tenant/state.ts';
import { assertTenantIntact, moveIn } from './support/tenant/tenant.ts';
import { TestCloud } from './support/test-cloud.ts';

const LINKS = 'ls /sys/class/net/hostbr0/brif; ovs-vsctl list-ports br-ex | grep -v ^patch-';

describe.skipIf(TWINS === undefined)('three servers with one NIC', { timeout: 90 * MINUTES }, () => {
  let cloud: TestCloud;

  beforeAll(async () => {
    cloud = await TestCloud.open('');
  });
  afterAll(async () => cloud.close());

  it('share it between their address and Open vSwitch', async () => {
    const lab = await cloud.lab();
    for (const { name } of lab.cluster.hosts) {
      // Besides, twins have one for tunnels.
      const outside = lab.topology.nics.filter(({ host, networks }) => host === name && !networks.includes('tunnel'));
      expect(outside).toMatchObject([{ interface: 'eno1', networks: ['management', 'external'] }]);
      expect((await consoleRun(lab, name, LINKS)).stdout).toBe('eno1\nhostbr0-port\nhostbr0-ovs\n');
    }
    await cloud.hastack('plan --detailed-exitcode');
  });

  it('have instances that answer from outside and from every host', async () => {
    const lab = await cloud.lab();
    await moveIn(lab);
    await assertTenantIntact(lab);
    const [writer] = Object.values((await loadState(lab))?.writers ?? {});
    const { address } = writer ?? expect.unreachable('the tenant has no instance');
    const greeting = `timeout 20 bash -c 'head -c 4 </dev/tcp/${address}/22'`;
    for (const { name } of lab.cluster.hosts) expect((await consoleRun(lab, name, greeting)).stdout, name).toBe('SSH-');
  });

  it('keep the instances reachable through a reboot of every host', async () => {
    const lab = await cloud.lab();
    await moveIn(lab);
    await cloud.hastack('maintenance --reboot --yes all');
    await assertTenantIntact(lab);
    await cloud.hastack('plan --detailed-exitcode');
  });
});
