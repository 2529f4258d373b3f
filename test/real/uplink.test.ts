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
const SBCTL = 'ovn-sbctl --no-leader-only --timeout=10';

withResidentTenant();

describe.skipIf(TWINS === undefined)('a gateway with an external link', { timeout: 15 * MINUTES }, () => {
  let lab: Lab;
  let floatingIp = '';
  let router = '';
  let lost = '';

  const routerPort = (): string =>
    `$(${NBCTL} --bare --columns=name find Logical_Router_Port 'external_ids:"neutron:router_name"=${router}' 'gateway_chassis!=[]')`;
  /** `srv1 2`, highest priority first. */
  const gateways = async (): Promise<readonly string[]> => {
    const listed = await on('srv1', `${NBCTL} lrp-get-gateway-chassis ${routerPort()}`);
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
  const heal = async (): Promise<string> => hastack('lab', 'heal', SPEC);

  beforeAll(async () => {
    lab = await labOf(SPEC);
    const state = await loadState(lab);
    floatingIp = Object.values(state?.writers ?? {})[0]?.address ?? expect.unreachable('the tenant has no instance');
    router = state?.ids['router'] ?? expect.unreachable('the tenant has no router');
  });
  afterAll(heal);

  it('has no IPv6 address there, and limits connection tracking zones', async () => {
    for (const host of GATEWAYS) {
      expect(await on(host, 'ip -6 -o address show dev br-ex'), host).toBe('');
      expect(await on(host, 'ovs-appctl dpctl/ct-get-limits'), host).toContain('default limit=262144');
    }
  });

  it('finds the upstream gateway again when a wrong MAC binding expires, and keeps a recent one', async () => {
    await until('the floating IP answers', 30, answers);
    const learned = await on('srv1', `${SBCTL} --bare --columns=_uuid find MAC_Binding logical_port=${routerPort()}`);
    const change = async (value: string): Promise<void> => {
      for (const binding of learned.match(/\S+/g) ?? [])
        await on('srv1', `${SBCTL} set MAC_Binding ${binding} ${value}`);
      await on('srv1', 'systemctl start hastack-ovn-mac-bindings.service');
    };
    await change(`'mac="02:00:00:00:00:01"'`);
    expect(await on('srv1', `${SBCTL} --bare --columns=mac list MAC_Binding`)).toContain('02:00:00:00:00:01');
    await change(`timestamp=${Date.now() - 61 * MINUTES}`);
    expect(await on('srv1', `${SBCTL} --bare --columns=mac list MAC_Binding`)).not.toContain('02:00:00:00:00:01');
    await until('the floating IP answers', 10, answers);
  });

  it('gives its routers to the other one when the link dies, fails status and raises an alert', async () => {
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
    const alerts = `curl -sS http://10.10.1.11:9090/api/v1/query --data-urlencode 'query=ALERTS{alertname="ExternalLinkDown",alertstate="firing"}'`;
    await until('the alert fires', 120, async () => (await on('srv1', alerts)).includes(`"host":"${lost}"`));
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
