// Galera on hosts of its own, and network hosts without it: who gets an account, and what else follows the placement.
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import type { PlannedCluster } from '../../engine/plan.ts';
import type { Resource } from '../../model/resource.ts';
import { clusterContext, hostContext } from '../../run/context.ts';
import { guardRefusals } from '../../operations/apply/guards/components.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import { checkSpec, requireCluster } from '../../spec/check.ts';
import { schedulerHosts } from '../backups/layout.ts';
import { reportsHealth } from '../nova/health.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { OPTION_FILE, clientAccounts, databaseClientHosts } from '../galera/clients.ts';

const three = (name: string, roles: string) => Object.fromEntries([1, 2, 3].map((n) => [`${name}${n}`, roles]));
const CONTROL = three('ctl', 'control network');
const APART = { ...CONTROL, ...three('db', 'database') };

function cloud(roles: Readonly<Record<string, string>>, services: object = {}, vips: object = {}) {
  const hosts = Object.entries({ ...roles, cmp1: 'compute' }).map(
    ([name, each], index) =>
      [name, { roles: each.split(' '), addresses: { management: `192.0.2.${20 + index}` } }] as const,
  );
  const spec = {
    cluster: 'test',
    networks: { management: { cidr: '192.0.2.0/24', interface: 'eno1' } },
    vips: {
      public: { network: 'management', address: '192.0.2.9' },
      internal: { network: 'management', address: '192.0.2.10' },
      ...vips,
    },
    hosts: Object.fromEntries(hosts),
    services: { glance: { store: 'nfs', server: '192.0.2.5:/images' }, ...services },
  };
  const cluster = requireCluster(checkSpec(stringify(spec), 'cluster.yaml'));
  const deployed = clusterComponents(cluster, COMPONENTS);
  return { cluster, deployed, identity: fakeIdentity(cluster, deployed) };
}
type Cloud = ReturnType<typeof cloud>;

function optionFiles({ cluster, deployed, identity }: Cloud): ReadonlyMap<string, { content: string; mode: string }> {
  const steps = desiredState(cluster, deployed, identity).components.flatMap((each) => each.steps);
  const files = steps
    .flatMap((step) => (step.on === 'each' ? [...step.resources] : []))
    .flatMap(([host, all]) =>
      all.filter(({ id }) => id === `file:${OPTION_FILE}`).map(({ desired }) => [host, desired]),
    );
  return new Map(files as [string, { content: string; mode: string }][]);
}

describe('clients of Galera', () => {
  it.each<[string, Record<string, string>, object, string[]]>([
    ['controllers with Galera', CONTROL, {}, []],
    ['services that share one host with it', { ...APART, ctl1: 'control network database', db3: 'messaging' }, {}, []],
    ['database hosts', APART, {}, ['ctl1', 'ctl2', 'ctl3']],
    ['network hosts with the API', { ...three('ctl', 'control'), net1: 'network' }, {}, ['net1']],
    ['network hosts without it', { ...three('ctl', 'control'), net1: 'network' }, { neutron: { hosts: ['ctl1'] } }, []],
    ['Horizon elsewhere', CONTROL, { horizon: { hosts: ['cmp1'] } }, ['cmp1']],
  ])('of %s', (_, roles, services, hosts) => {
    expect(databaseClientHosts(cloud(roles, services).cluster)).toEqual(hosts);
  });

  it('verify the certificate at the VIP of the database, in a file that only root reads', () => {
    const made = cloud(APART, { galera: { vip: 'sql' } }, { sql: { network: 'management', address: '192.0.2.8' } });
    const { content, mode } = optionFiles(made).get('ctl2') ?? expect.unreachable();
    expect(mode).toBe('0600');
    expect(content).toMatch(
      /^\[mariadb-client\]\nprotocol = tcp\nhost = 192\.0\.2\.8\nport = 3306\nuser = hastack_setup_ctl2$/m,
    );
    expect(content).toContain('ssl-verify-server-cert = 1');
  });

  it('may use only the databases of their own services', () => {
    const services = { keystone: { hosts: ['ctl2'] }, horizon: false, gnocchi: { hosts: ['ctl1'] }, aodh: false };
    const roles = { ...APART, ...three('ctl', 'control'), net1: 'network' };
    const accounts = clientAccounts(clusterContext(cloud(roles, { ...services, ceilometer: { hosts: ['ctl3'] } })));
    const granted = (accounts as readonly Resource<{ user: string; grants: { on: string }[] }>[]).map(({ desired }) => [
      desired.user,
      desired.grants.map(({ on }) => on).filter((on) => /^(keystone|neutron|gnocchi|\*)/.test(on)),
    ]);
    expect(Object.fromEntries(granted)).toEqual({
      hastack_setup_ctl1: ['gnocchi.*'],
      hastack_setup_ctl2: ['keystone.*'],
      hastack_setup_ctl3: ['gnocchi.*'],
      hastack_setup_net1: ['neutron.*'],
    });
  });

  it('are ready before any service is set up', () => {
    const { cluster, deployed, identity } = cloud(APART, { heat: true, ceilometer: true, octavia: true });
    const { components } = desiredState(cluster, deployed, identity);
    const waits = (id: string): boolean =>
      id === 'database-client' || (components.find((each) => each.id === id)?.after ?? []).some(waits);
    const asking = components.filter(({ id, steps }) => id !== 'galera' && /mariadb -[Ne]/.test(JSON.stringify(steps)));
    expect(asking.length).toBeGreaterThan(8);
    expect(asking.map(({ id }) => id).filter((id) => !waits(id))).toEqual([]);
  });

  it("check Nova's reports as members do", () => {
    const made = cloud(APART);
    expect(reportsHealth(hostContext(made, made.cluster.hosts[0] ?? expect.unreachable()))).toHaveLength(2);
  });
});

it('schedules backups on the database hosts where two controllers leave the lock to them', () => {
  const { ctl3: _third, ...two } = APART as Record<string, string>;
  expect(schedulerHosts(cloud(two, { rabbitmq: { hosts: ['ctl1'] } }).cluster)).toEqual(['db1', 'db2', 'db3']);
  expect(schedulerHosts(cloud(APART).cluster)).toEqual(['ctl1', 'ctl2', 'ctl3']);
});

describe('a plan that changes the members of a deployed Galera', () => {
  const { db3: _db3, ...others } = APART as Record<string, string>;

  it.each<[string, Record<string, string>, Record<string, string>, string[]]>([
    ['to database hosts', CONTROL, APART, ['Galera is deployed on ctl1, ctl2 and ctl3, where the spec no longer has it']],
    ['to the controllers', APART, CONTROL, ['Galera is deployed on db1, db2 and db3, and would start empty on ctl1, ctl2 and ctl3']],
    ['to other database hosts', APART, { ...CONTROL, sql1: 'database' }, ['Galera is deployed on db1, db2 and db3, and would start empty on sql1']],
    ['by one database host', APART, { ...others, db4: 'database' }, []],
    ['by two controllers', CONTROL, { ...CONTROL, ctl4: 'control', ctl5: 'control' }, []],
  ])('%s', async (_, before, after, reasons) => {
    const [deployed, wanted] = [optionFiles(cloud(before)), cloud(after)];
    const read = [...optionFiles(wanted).keys()].map((host) => {
      const state = deployed.has(host) ? { type: 'file', content: deployed.get(host)?.content } : { type: 'absent' };
      return [host, new Map([[`file:${OPTION_FILE}`, { known: true, state }]])] as const;
    });
    const planned = { plan: { changes: [] }, readings: { resources: new Map(read) } } as unknown as PlannedCluster;
    const refusals = await guardRefusals({ ...wanted, sessions: new Map(), emit: () => undefined }, planned);
    expect(refusals.map(({ reason }) => reason)).toEqual(reasons);
  }); // prettier-ignore
});

it.each([
  ['active-active', 'drain'],
  ['active-standby', 'maint'],
])('takes a Keystone that is %s out of HAProxy with the state %s', (mode, state) => {
  const { cluster, deployed, identity } = cloud(CONTROL, { keystone: { mode } });
  const steps = desiredState(cluster, deployed, identity).components.find(({ id }) => id === 'keystone')?.steps ?? [];
  const [drain] = steps.flatMap((step) => (step.on === 'members' ? (step.group.drain?.('ctl3') ?? []) : []));
  expect(drain?.script.text).toContain(`set server keystone/ctl3 state ${state}`);
});
