// Two OVN gateways: the active one loses its external link. The tests run in order:
//   HASTACK_DEPLOY=two-gateways npm run real -- test/real/uplink.test.ts
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/uplink.test.ts
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Lab } from '../../src/lab/context.ts';
import { inLab } from '../../src/lab/namespace.ts';
import type { Status } from '../../src/operations/status/flow.ts';
import { MINUTES, run, say, until } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, json, on } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { loadState } from './support/tenant/state.ts';

const TARGET_SECONDS = 10;
const GATEWAYS = ['srv1', 'srv2'];
const NBCTL = 'ovn-nbctl --no-leader-only --timeout=10';

withResidentTenant();

describe.skipIf(TWINS === undefined)('a gateway with an external link', { timeout: 15 * MINUTES }, () => {
  let lab: Lab;
  let floatingIp = '';
  let router = '';
  let lost = '';

  /** `srv1 2`, highest priority first. */
  const gateways = async (): Promise<readonly string[]> => {
    const port = `$(${NBCTL} --bare --columns=name find Logical_Router_Port 'external_ids:"neutron:router_name"=${router}' 'gateway_chassis!=[]')`;
    const listed = await on('srv1', `${NBCTL} lrp-get-gateway-chassis ${port}`);
    return [...listed.matchAll(/_(\S+)\s+(\d+)$/gm)].map(([, host, priority]) => `${host} ${priority}`);
  };
  const answers = async (): Promise<boolean> => {
    const [program, ...words] = inLab(lab.names, ['timeout', '1', 'bash', '-c', `: </dev/tcp/${floatingIp}/22`]);
    return run(program, words).then(
      () => true,
      () => false,
    );
  };
  const planIsEmpty = async (): Promise<string> => hastack('plan', '--lab', '--detailed-exitcode', SPEC);
  const heal = async (): Promise<string> => hastack('lab', 'heal', '--spec', SPEC);

  beforeAll(async () => {
    lab = await labOf(SPEC);
    const state = await loadState(lab);
    floatingIp = Object.values(state?.writers ?? {})[0]?.address ?? expect.unreachable('the tenant has no instance');
    router = state?.ids['router'] ?? expect.unreachable('the tenant has no router');
  });
  afterAll(heal);

  it('has no IPv6 address there, limits connection tracking zones, and ages MAC bindings', async () => {
    for (const host of GATEWAYS) {
      expect(await on(host, 'ip -6 -o address show dev br-ex'), host).toBe('');
      expect(await on(host, 'ovs-appctl dpctl/ct-get-limits'), host).toContain('default limit=262144');
    }
    const age = await on('srv1', `${NBCTL} get Logical_Router neutron-${router} options:mac_binding_age_threshold`);
    expect(age.trim()).toBe('"300"');
  });

  it('gives its routers to the other one when the link dies, and fails status', async () => {
    await until('the floating IP answers', 30, answers);
    lost = (await gateways())[0]?.split(' ')[0] ?? expect.unreachable('the router has no gateway');
    await hastack('lab', 'cut', lost, 'external', '--spec', SPEC);
    const cut = performance.now();
    await until('the floating IP answers again', 60, answers);
    const seconds = (performance.now() - cut) / 1000;
    say(`the floating IP answers ${seconds.toFixed(1)} s after ${lost} lost its link`);
    expect(await gateways()).toEqual([expect.stringMatching(/ [1-9]$/), `${lost} 0`]);
    expect(seconds).toBeLessThan(TARGET_SECONDS);
    const status = await json<Status>('status');
    expect(status.healthy).toBe(false);
    expect(JSON.stringify(status)).toContain(`eno2 of ${lost} has no link`);
    await planIsEmpty();
  });

  it('is the standby once the link is back, also after its watcher was killed', async () => {
    await on(lost, 'systemctl kill --signal=KILL hastack-ovn-gateway-priority');
    await heal();
    await until(`${lost} is the standby`, 60, async () => (await gateways())[1] === `${lost} 1`);
    await until('the floating IP answers', TARGET_SECONDS, answers);
    await healthy();
    await planIsEmpty();
  });
});
