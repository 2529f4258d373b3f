// Services that leave the spec: the host's script under a real shell, and Keystone's program under a real Python.
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it, onTestFinished } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { cloudCluster } from '../../test/support/sample-cluster.ts';
import { stubHost } from '../../test/support/stub-host.ts';
import { COMPONENTS } from '../components/registry.gen.ts';
import { withConfigHashes } from '../engine/config-hash.ts';
import { unitsOn } from '../engine/desired.ts';
import type { DesiredState } from '../engine/desired.ts';
import type { Cluster } from '../model/cluster.ts';
import type { Resource } from '../model/resource.ts';
import { delegatedKind } from '../resources/delegated.ts';
import type { DelegatedDesired } from '../resources/delegated.ts';
import { keystoneKind } from '../resources/keystone-kind.ts';
import type { KeystoneDesired } from '../resources/keystone.ts';
import { resourceKinds } from '../resources/registry.ts';
import { checkSpec, requireResolved } from '../spec/check.ts';
import { clusterComponents, desiredState } from './desired.ts';
import { KNOWN_UNITS, withRetired } from './retired.ts';

const states = new Map<Cluster, DesiredState>();

function stateOf(cluster: Cluster): DesiredState {
  return states.get(cluster) ?? (states.set(cluster, render(cluster)).get(cluster) as DesiredState);
}

function render(cluster: Cluster, limit?: readonly string[]): DesiredState {
  const deployed = clusterComponents(cluster, COMPONENTS);
  const identity = fakeIdentity(cluster, deployed);
  return withConfigHashes(
    withRetired({ cluster, deployed, identity }, desiredState(cluster, deployed, identity), limit),
    resourceKinds,
  );
}

function resourcesOf(cluster: Cluster, host: string, limit?: readonly string[]): readonly Resource[] {
  return (limit === undefined ? stateOf(cluster) : render(cluster, limit)).components.flatMap(({ steps }) =>
    steps.flatMap((step) =>
      step.on === 'each' ? (step.resources.get(host) ?? []) : step.on === 'one' ? step.resources : [],
    ),
  );
}

const whole = cloudCluster();
const without = (...names: readonly string[]): Cluster => ({
  ...whole,
  services: Object.fromEntries(Object.entries(whole.services).filter(([name]) => !names.includes(name))),
});

const noHeat = without('heat');

/** A host as `whole` has deployed it, with a systemd of files. */
function deployedHost(name: string, after: Cluster, limit?: readonly string[]) {
  const host = stubHost({
    '/var/lib/hastack': 'lib',
    '/etc/hastack/tls': 'tls',
    '/etc/systemd/system': 'units',
    '/usr/local/lib/hastack': 'programs',
    '/x/active': 'active',
  });
  onTestFinished(() => host.remove());
  host.run(
    'mkdir /var/lib/hastack/stamps; cd /etc/hastack/tls; touch etcd.crt etcd.key galera.crt mine.crt; touch /var/lib/hastack/stamps/run:x',
  );
  for (const unit of unitsOn(stateOf(whole).components, name).filter(({ active }) => active)) {
    writeFileSync(join(host.root, 'active', unit.name), '');
    if (unit.configHash !== undefined) writeFileSync(join(host.root, 'lib/stamps', unit.name), '');
  }
  host.stub(
    'systemctl',
    `case " $* " in
*' is-active '*) for each; do [ ! -f "$ROOT/active/\${each%.service}" ] || exit 0; done; exit 3 ;;
*' is-enabled '*) echo enabled ;;
*' stop '*) [ ! -e "$ROOT/hangs" ] || exit 1; shift 2; for each; do rm "$ROOT/active/\${each%.service}" && echo "$each" >>"$ROOT/log"; done ;;
esac`,
  );
  host.stub('virsh', 'cat "$ROOT/domains"');
  const desired = resourcesOf(after, name, limit).find(({ id }) => id === 'units:retired')?.desired as DelegatedDesired;
  const read = () => delegatedKind.parse(host.run(delegatedKind.read([desired]).text).stdout.toString(), [desired])[0];
  return {
    ...host,
    plan: () => {
      const reading = read();
      return reading?.known === true ? reading.state : expect.unreachable();
    },
    apply: () => host.run(`set -e\n${desired.apply}`).code,
    has: (path: string) => existsSync(join(host.root, path)),
  };
}

describe('on a host', () => {
  it('nothing changes while the spec stays', () => {
    expect(deployedHost('ctl1', whole).plan()).toMatchObject({
      change: undefined,
      pending: undefined,
      refusal: undefined,
    });
  });

  it('a deleted service is stopped and held, timers first, also after a run that failed', () => {
    const host = deployedHost('ctl1', noHeat);
    expect(host.plan().change).toMatch(
      /stops hastack-heat-purge.timer heat-api heat-api-cfn heat-engine; their data stays/,
    );
    writeFileSync(join(host.root, 'hangs'), '');
    expect(host.apply()).toBe(1);
    host.run(`rm ${host.root}/hangs`);
    expect(host.apply()).toBe(0);
    expect(host.log()).toEqual([
      'hastack-heat-purge.timer',
      'heat-api.service',
      'heat-api-cfn.service',
      'heat-engine.service',
    ]);
    expect(readdirSync(join(host.root, 'lib/held')).toSorted()).toEqual(host.log().toSorted());
    expect(host.plan().change).toBeUndefined();
  });

  it('a deleted quorum is marked for its return, and loses only its own certificate', () => {
    const host = deployedHost('ctl1', without('etcd'));
    expect([host.apply(), host.log(), host.has('lib/marks/retired-etcd')]).toEqual([0, ['etcd.service'], true]);
    expect(readdirSync(join(host.root, 'tls'))).toEqual(['galera.crt', 'mine.crt']);
  });

  it.each([
    [
      'a member of a quorum that goes on elsewhere',
      { ...whole, services: { ...whole.services, etcd: { hosts: ['ctl2'] } } },
      /: etcd$/,
    ],
    [
      'Ceph',
      { ...without('ceph', 'cinder'), services: { ...without('ceph', 'cinder').services, glance: {} } },
      /ceph-osd.target/,
    ],
  ])('%s is left running, with a warning', (_what, after, pending) => {
    const host = deployedHost('ctl1', after);
    expect(host.plan().pending).toMatch(pending);
    host.apply();
    expect([host.log().filter((unit) => /^(etcd|ceph)/.test(unit)), host.has('tls/etcd.crt')]).toEqual([[], true]);
  });

  it('nova-compute is stopped only without instances, and libvirt and the switch never', () => {
    const hosts = whole.hosts.map((each) => (each.name === 'cmp1' ? { ...each, roles: ['arbiter' as const] } : each));
    const host = deployedHost('cmp1', { ...whole, hosts });
    writeFileSync(join(host.root, 'domains'), 'instance-0001\n\n');
    expect([host.plan(), host.apply(), host.log()]).toMatchObject([
      { change: undefined, pending: expect.stringContaining('instances') },
      0,
      [],
    ]);
    writeFileSync(join(host.root, 'domains'), '\n');
    host.apply();
    expect(host.log()).toEqual([
      'hastack-compare-guests.timer',
      'hastack-nova-ssh.socket',
      'neutron-ovn-metadata-agent.service',
      'nova-compute.service',
    ]);
  });

  it('a unit that this release does not deploy is left running, though it has a stamp', () => {
    const host = deployedHost('ctl1', whole);
    host.run(`touch /var/lib/hastack/stamps/frr ${host.root}/active/frr`);
    expect(host.plan()).toMatchObject({ change: undefined, pending: expect.stringMatching(/: frr$/) });
    expect([host.apply(), host.log()]).toEqual([0, []]);
  });

  it('the daemon that powers fenced hosts on is stopped once no BMC fences', () => {
    const host = deployedHost('ctl1', whole);
    host.run(`touch /var/lib/hastack/stamps/hastack-finish-reboot ${host.root}/active/hastack-finish-reboot`);
    expect([host.apply(), host.log()]).toEqual([0, ['hastack-finish-reboot.service']]);
  });

  it('nothing is stopped under --limit', () => {
    const host = deployedHost('ctl1', noHeat, ['ctl1']);
    expect(host.plan()).toMatchObject({ change: undefined, pending: expect.stringMatching(/--limit.*heat-api/) });
    expect([host.apply(), host.log()]).toEqual([0, []]);
  });

  it('a certificate stays unless hastack has stopped its service', () => {
    const host = deployedHost('ctl1', without('etcd'));
    host.run(`rm /var/lib/hastack/stamps/etcd ${host.root}/active/etcd`);
    expect([host.plan().change, host.apply(), host.has('tls/etcd.key')]).toEqual([undefined, 0, true]);
  });

  it('a unit that is back loses its mark', () => {
    const host = deployedHost('ctl1', whole);
    host.run('mkdir /var/lib/hastack/marks; cd /var/lib/hastack/marks; touch retired-etcd retired-aodh-api');
    expect(host.plan().change).toMatch(/in the spec again: etcd$/);
    expect([host.apply(), readdirSync(join(host.root, 'lib/marks'))]).toEqual([0, ['retired-aodh-api']]);
  });

  it('a former log receiver is stopped, and loses its certificate', () => {
    const host = deployedHost('ctl1', whole);
    const units = ['hastack-log-receiver', 'hastack-log-tls'];
    for (const name of units) host.run(`touch /var/lib/hastack/stamps/${name} ${host.root}/active/${name}`);
    host.run('touch /etc/hastack/tls/logs.crt');
    expect([host.apply(), host.log(), host.has('tls/logs.crt')]).toEqual([
      0,
      units.map((name) => `${name}.service`),
      false,
    ]);
  });

  it('Pacemaker cannot leave the spec while the host fences itself', () => {
    const refusals = [
      whole,
      { ...whole, services: { ...whole.services, pacemaker: { hosts: ['ctl1', 'ctl2', 'ctl3'] } } },
    ].map((after) => {
      const host = deployedHost('ctl1', after);
      host.run(`touch /usr/local/lib/hastack/sbd-member ${host.root}/active/sbd`);
      return host.plan().refusal?.hint;
    });
    expect(refusals).toEqual([expect.stringContaining('Turn watchdog fencing off first'), undefined]);
  });

  it('a spec that still names a removed host is refused', () => {
    const host = deployedHost('ctl1', whole);
    host.run('touch /var/lib/hastack/removed');
    expect(host.plan().refusal?.hint).toContain('delete ctl1 from the spec');
  });
});

it('comes after everything else, Pacemaker included', () => {
  const { components } = stateOf({ ...whole, services: { ...whole.services, pacemaker: {} } });
  expect(components.at(-1)).toMatchObject({
    id: 'retired',
    onlyWhenComplete: true,
    after: expect.arrayContaining(['pacemaker-services', 'haproxy']),
  });
});

describe('in the catalogue', () => {
  const options = Object.fromEntries(
    ['change_password_upon_first_use', 'password_expiry', 'lockout_failure_attempts', 'user_inactivity'].map((name) => [
      `ignore_${name}`,
      true,
    ]),
  );
  const endpoint = (id: string, url: string, region = 'RegionOne') => ({ id, url, service_id: 'h', region_id: region });
  const ours = [endpoint('1', 'https://cloud.example.org:8004/v1'), endpoint('2', 'https://10.10.10.10:8004/v1')];

  /** What the plan says, and what an apply deletes. */
  async function retire(endpoints: readonly object[], user: object = { options }, more: object = {}) {
    const deleted: string[] = [];
    const services = [{ id: 'h', type: 'orchestration', name: 'heat' }];
    const catalogue = {
      endpoints,
      services,
      domains: [{ id: 'd', name: 'Default' }],
      users: [{ name: 'heat', ...user }],
      registered_limits: [],
      ...more,
    };
    const server = createServer((request, response) => {
      if (request.method === 'DELETE') deleted.push(request.url ?? '');
      request
        .resume()
        .on('end', () =>
          response
            .writeHead(request.method === 'POST' ? 201 : 200, { 'X-Subject-Token': 't' })
            .end(JSON.stringify(catalogue)),
        );
    });
    await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void server.close());
    const found = resourcesOf(noHeat, 'ctl1').find(({ id }) => id.includes('retired-service:orchestration'))
      ?.desired as KeystoneDesired;
    const desired = {
      ...found,
      auth: { ...found.auth, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` },
    };
    const run = async (text: string) => (await promisify(execFile)('sh', ['-c', text])).stdout;
    const [reading = expect.unreachable()] = keystoneKind.parse(await run(keystoneKind.read([desired]).text), [
      desired,
    ]);
    expect(reading.known).toBe(true);
    const difference = keystoneKind.diff(desired, reading);
    if (difference !== undefined) await run(keystoneKind.apply(desired, reading, difference).text);
    return [difference?.action, deleted];
  }

  it('a deleted service goes with its endpoints', async () => {
    expect(await retire(ours)).toEqual(['delete', ['/services/h']]);
  });

  it('endpoints of other regions and deployments stay', async () => {
    const others = [
      endpoint('3', 'https://10.10.10.10:8004/v1', 'Two'),
      endpoint('4', 'https://heat.example.org:8004/v1'),
    ];
    expect(await retire([...ours, ...others])).toEqual(['delete', ['/endpoints/1', '/endpoints/2']]);
  });

  it.each([
    ['list_limit may hide other endpoints', { truncated: true }],
    ['it has unified limits', { registered_limits: [{ service_id: 'h' }] }],
  ])('the service stays if %s', async (_why, more) => {
    expect(await retire(ours, { options }, more)).toEqual(['delete', ['/endpoints/1', '/endpoints/2']]);
  });

  it('a service that the operator runs at the VIP stays', async () => {
    expect(await retire(ours, {})).toEqual([undefined, []]);
  });

  it('no deployed service is looked for', () => {
    expect(
      resourcesOf(whole, 'ctl1').filter(({ id }) => /retired-service:(orchestration|compute|identity)/.test(id)),
    ).toEqual([]);
  });
});

it.each(['backups', 'acme', 'telemetry', 'amphora', 'desktops', 'swift', 'radosgw', 'three-servers'])(
  'every service of the %s spec has stamps to be found by',
  (name) => {
    const file = `test/real/specs/${name}.yaml`;
    const { components, hosts } = stateOf(requireResolved(checkSpec(readFileSync(file, 'utf8'), file)));
    const unstamped = hosts
      .flatMap((host) => unitsOn(components, host))
      .filter(({ active, configHash }) => active && configHash === undefined);
    expect(
      [...new Set(unstamped.map((unit) => unit.name))].filter(
        (unit) => !/^(corosync|pacemaker|hastack-firewall|ovn-host|ovn-central|ovs|openvswitch|libvirt)/.test(unit),
      ),
    ).toEqual([]);
    const known = new RegExp(`^(${KNOWN_UNITS.join('|').replaceAll('*', '.*')})(\\.service)?$`);
    const stamped = hosts.flatMap((host) => unitsOn(components, host)).filter(({ active }) => active);
    expect(
      [...new Set(stamped.map((unit) => unit.name))].filter(
        (unit) => !known.test(unit) && !/^(chrony|systemd-|libvirt)/.test(unit),
      ),
    ).toEqual([]);
  },
);

// Components that are not deployed are asked for their endpoints and certificates, in every plan.
it.each(readdirSync('examples').filter((name) => name.endsWith('.yaml')))('%s can be planned', (name) => {
  const file = `examples/${name}`;
  const cluster = requireResolved(checkSpec(readFileSync(file, 'utf8'), file));
  const deployed = clusterComponents(cluster, COMPONENTS);
  const hosts = cluster.hosts.map((host) => host.name);
  const input = { cluster, deployed, identity: fakeIdentity(cluster, deployed) };
  const keystone = {
    id: 'keystone',
    title: '',
    after: [],
    steps: [{ on: 'one', candidates: hosts, resources: [] }],
  } as const;
  const [step] = withRetired(input, { hosts, lockHosts: hosts, components: [keystone] }).components[0]?.steps ?? [];
  const ids = step?.on === 'one' ? step.resources.map(({ id }) => id) : [];
  expect(ids.length).toBeGreaterThan(0);
  expect(ids).toEqual([...new Set(ids)]);
});
