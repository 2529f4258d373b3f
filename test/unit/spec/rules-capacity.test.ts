// Limits that follow from the size of a spec: what is rendered, what restarts, and what `check` says.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { COMPONENTS } from '../../../src/components/registry.gen.ts';
import type { Cluster } from '../../../src/model/cluster.ts';
import { memcachedMiB } from '../../../src/model/host-memory.ts';
import { clientsOf, serviceLimits, serviceLoad } from '../../../src/model/service-load.ts';
import { overrideFindings } from '../../../src/operations/check/overrides/findings.ts';
import type { FileContent } from '../../../src/resources/file.ts';
import { clusterContext, hostContext } from '../../../src/run/context.ts';
import { clusterComponents } from '../../../src/run/desired.ts';
import { checkSpec, requireCluster } from '../../../src/spec/check.ts';
import { desktopCount } from '../../../src/spec/cloud/desktop-count.ts';
import { loadSpec } from '../../../src/spec/load.ts';
import { capacityHits } from '../../../src/spec/rules/capacity.ts';
import { fakeIdentity } from '../../support/fake-identity.ts';
import { expectFound, expectMended } from '../../support/spec-rules.ts';
import type { RuleCase } from '../../support/spec-rules.ts';

const FIVE = readFileSync('examples/five-servers.yaml', 'utf8');
const PORTAL = FIVE.replace('vips:\n', 'vips:\n  desk: { network: management, address: 10.10.1.9 }\n').replace(
  '  heat: true',
  '  heat: true\n  desktops: { vip: desk }',
);
const clusterOf = (text: string): Cluster => requireCluster(checkSpec(text, 'a.yaml'));
const configured = (config: string): Cluster => clusterOf(`${FIVE}config: ${config}\n`);
const dropIn = (unit: string): string => `/etc/systemd/system/${unit}.service.d/hastack.conf`;

function withComputeHosts(cluster: Cluster, count: number): Cluster {
  const like = cluster.hosts.at(-1) ?? expect.unreachable();
  const added = Array.from({ length: count }, (_, index) => ({ ...like, name: `cmp${index + 1}` }));
  return { ...cluster, hosts: [...cluster.hosts.slice(0, 3), ...added] };
}

function inputOf(cluster: Cluster) {
  const deployed = clusterComponents(cluster, COMPONENTS);
  return { cluster, deployed, identity: fakeIdentity(cluster, deployed) };
}

/** The files of ctl1, by the end of their path. */
function filesOf(cluster: Cluster) {
  const input = inputOf(cluster);
  const host = cluster.hosts[0] ?? expect.unreachable();
  const resources = input.deployed
    .filter(({ hosts }) => hosts.includes(host))
    .flatMap(({ component }) => component.steps)
    .flatMap((step) => (step.on === 'each' ? step.resources(hostContext(input, host)) : []));
  return (path: string) => {
    const { desired, notifies = [] } = resources.find(({ id }) => id.endsWith(path)) ?? expect.unreachable(path);
    return { type: (desired as FileContent).type, text: (desired as FileContent).content, notifies };
  };
}

describe('the estimate', () => {
  it.each(['small', 'standard', 'large', 'vdi'])('counts the pools that the components have with %s', (tuning) => {
    const cluster = clusterOf(`${FIVE}tuning: ${tuning}\n`);
    const declared = clusterContext(inputOf(cluster))
      .contributions('database')
      .reduce((sum, { pools = 1, hosts }) => sum + pools * hosts.length, 0);
    expect(clientsOf(cluster).pool).toBe(declared);
  });

  it('leaves the limits at their base for 300 hosts and a class of 200, as the sizing page says', () => {
    const cluster = { ...withComputeHosts(clusterOf(PORTAL), 300), desktops: 200 };
    expect(serviceLimits(cluster)).toEqual(serviceLimits(clusterOf(FIVE)));
    const page = readFileSync('docs/guide/sizing.md', 'utf8');
    const { edge: _edge, ...load } = serviceLoad(cluster);
    const cells = Object.values(load).map((each) => `| ${(Math.ceil(each / 100) * 100).toLocaleString('en')} |`);
    expect(cells.filter((cell) => !page.includes(cell))).toEqual([]);
  });

  it('counts the desktops of projects and courses', () => {
    const instance = { image: 'a', flavor: 'a', networks: ['a'] };
    const instances = { a: { ...instance, desktop: true }, b: instance, c: { ...instance, desktop: false } };
    const course = { until: '2020-01-01', instances };
    const courses = {
      a: { ...course, students: 40 },
      b: { ...course, students: ['x', 'y'] },
      c: { ...course, students: { group: 'g' } },
    };
    expect(desktopCount([{ spec: { courses } }, { spec: { projects: { a: { instances } } } }])).toBe(143);
  });
});

describe('rendered limits', () => {
  it('restart nothing at their base', () => {
    const file = filesOf(clusterOf(FIVE));
    for (const unit of ['mariadb', 'rabbitmq-server', 'memcached']) expect(file(dropIn(unit)).notifies).toEqual([]);
    expect(file(dropIn('memcached')).type).toBe('absent');
  });

  it('double with the desktops, and leave the pools alone', () => {
    const small = filesOf(clusterOf(PORTAL));
    const file = filesOf({ ...clusterOf(PORTAL), desktops: 9000 });
    expect(file('/99-hastack.cnf').text).toContain('max_connections = 65536\n');
    expect(file('/haproxy.cfg').text).toContain('maxconn 160000\n');
    expect(file(dropIn('haproxy')).text).toContain('LimitNOFILE=524288\n');
    expect(file('/hastack-portal.service').text).toContain('LimitNOFILE=131072\n');
    expect(file(dropIn('mariadb')).text).toContain('LimitNOFILE=131072\n');
    expect(file(dropIn('rabbitmq-server')).text).toContain('LimitNOFILE=131072\nEnvironment=ERL_MAX_PORTS=131072\n');
    for (const unit of ['mariadb', 'rabbitmq-server']) expect(file(dropIn(unit)).notifies).toEqual([`unit:${unit}`]);
    expect(file('/nova/nova.conf').text).toBe(small('/nova/nova.conf').text);
  });

  it('double with the hosts', () => {
    expect(serviceLimits(withComputeHosts(clusterOf(FIVE), 2000)).cache).toBe(8192);
  });
});

describe('overrides', () => {
  it.each(['mariadb', 'rabbitmq-server', 'memcached'])('of %s.service are written and restart it', (unit) => {
    const { text, notifies } = filesOf(configured(`{ ${unit}.service: { Service: { MemoryMax: 9G } } }`))(dropIn(unit));
    expect(text).toContain('MemoryMax=9G\n');
    expect(notifies).toEqual([`unit:${unit}`]);
  });

  it('of memcached.conf are flags, and count as memory', () => {
    const cluster = configured('{ memcached.conf: { m: 900, c: 9000, k: true, M: false, o: [modern, a=1] } }');
    expect(filesOf(cluster)('/etc/memcached.conf').text).toMatch(
      /-m 900\n[^]*-c 9000\n-P .*\n-k\n-o modern\n-o a=1\n$/,
    );
    expect(memcachedMiB(cluster, 'ctl1')).toBe(900);
  });

  it.each([
    ['memcached.conf: { t: 8, k: true }, memcached.service: { Service: { Nice: 1 } }', []],
    ['mariadb.service: { Service: { LimitNOFILE: 200000 } }', []],
    ['memcached.conf: { p: 11212 }', ['spec.config-ignored']],
    ['memcached.conf: { threads: 8 }', ['spec.config-ignored']],
    ['memcached.conf: { main: { t: 8 } }', ['spec.config-ignored']],
    ['memcached.service: { Service: { LimitNOFILE: 9000 } }', ['spec.config-ignored']],
    ['memcached.conf: { t: 8 threads }', ['spec.config-unwritable']],
    ['memcached.conf: { k: 1 }', ['spec.config-unwritable']],
  ])('check on %s', (config, rules) => {
    const check = checkSpec(`${FIVE}config: { ${config} }\n`, 'a.yaml');
    const findings = [...check.findings, ...overrideFindings(requireCluster(check), check)];
    expect(findings.map(({ rule }) => rule).filter((rule) => rule.includes('config'))).toEqual(rules);
  });
});

describe('spec.capacity', () => {
  const low = (file: string, from: string, to: string): RuleCase => ({
    rule: 'capacity',
    why: `${file}: ${from}`,
    edits: [['config:\n', `config:\n  ${file}: ${from}\n`]],
    line: file,
    says: /needs about \d+/,
    follow: [[from, to]],
  });

  it.each([
    low('my.cnf', '{ mysqld: { max-connections: 100 } }', '{ mysqld: { max-connections: 4000 } }'),
    low('memcached.conf', '{ c: 10 }', '{ c: 4000 }'),
    low('haproxy.cfg', '{ global: { maxconn: 100 } }', '{ defaults: { maxconn: 100 } }'),
    low('mariadb.service', '{ Service: { LimitNOFILE: 64 } }', '{ Service: { LimitNOFILE: infinity } }'),
    low('rabbitmq-server.service', '{ Service: { LimitNOFILE: 512 } }', '{ Service: { LimitNOFILE: 9000 } }'),
  ])('$why', (test) => {
    expectFound(test);
    expectMended(test);
  });

  it('sees the desktops of a loaded spec, beyond what its tuning allows', async () => {
    const course =
      'cloud: { courses: { a: { students: 1000, until: 2030-01-01, instances: { d: { image: i, flavor: f, networks: [n], desktop: true } } } } }';
    const { cluster, findings } = await loadSpec('a.yaml', undefined, `${PORTAL}tuning: small\n${course}\n`);
    expect(cluster?.desktops).toBe(1000);
    expect(
      findings
        .filter(({ rule }) => rule === 'spec.capacity')
        .map(({ severity, message }) => `${severity} ${message}`)
        .toSorted(),
    ).toEqual([
      'warning HAProxy takes 8000 connections, but this cluster needs about 15000.',
      expect.stringMatching(/^warning .* 1000 desktops for each compute host .* 500\.$/),
    ]);
  });

  it.each([
    [300, {}, []],
    [2001, {}, [/2001 compute hosts/]],
    [400, { neutron: { backend: 'ovs' } }, [/replicated queues/]],
    [100, { 'instance-ha': {} }, []],
    [101, { 'instance-ha': {} }, [/101 Pacemaker remote nodes/]],
    [
      33,
      { pacemaker: { hosts: Array.from({ length: 33 }, (_, index) => `cmp${index + 1}`) } },
      [/33 Pacemaker members/],
    ],
  ])('on %i compute hosts (%#)', (count, services, says) => {
    const cluster = withComputeHosts(clusterOf(FIVE), count);
    const hits = capacityHits({ ...cluster, services: { ...cluster.services, ...services } }, []);
    expect(hits.map(({ message }) => message)).toEqual(says.map((each): unknown => expect.stringMatching(each)));
  });
});
