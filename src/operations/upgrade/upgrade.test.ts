// What needs no hosts: the release table, the order of hosts, the guard of `apply`, and the verdicts on a rehearsal and a migration.
// test/real/upgrade.test.ts runs the upgrade itself.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { ARCHIVE_SOURCES } from '../../components/apt/openstack-archive.ts';
import { mixedReleases, releaseGuard } from '../../components/apt/release-guard.ts';
import { COMPONENTS } from '../../components/registry.gen.ts';
import type { GuardContext } from '../../model/guard.ts';
import { RELEASES } from '../../model/release.ts';
import type { FileContent } from '../../resources/file.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import type { Run } from '../../run/run.ts';
import { checkSpec, requireCluster } from '../../spec/check.ts';
import { causeOf, schemaMigrations } from './databases.ts';
import { daemonsOn, upgradeHosts } from './hosts.ts';
import { requireRehearsal } from './prepare.ts';
import type { UpgradeHost } from './hosts.ts';

const SPEC = readFileSync('examples/five-servers.yaml', 'utf8').replace(/^release:.*\n/m, '');
const NEXT = 'release: 2026.1\npreview: true\n';

function runOf(more: string, spec = SPEC): Run {
  const cluster = requireCluster(checkSpec(spec + more, 'cluster.yaml'));
  const deployed = clusterComponents(cluster, COMPONENTS);
  const identity = fakeIdentity(cluster, deployed);
  return {
    input: { cluster },
    context: { cluster, deployed, identity },
    desired: desiredState(cluster, deployed, identity),
  } as Run;
}

function filesOf({ desired }: Run, host: string): Readonly<Record<string, string>> {
  const resources = desired.components.flatMap(({ steps }) =>
    steps.flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : [])),
  );
  const files = resources.map((each) => each.desired as FileContent).filter(({ type }) => type === 'file');
  return Object.fromEntries(files.map(({ path, content }) => [path, content]));
}

describe('2026.1', () => {
  const [old, next] = [filesOf(runOf(''), 'ctl1'), filesOf(runOf(NEXT), 'ctl1')];

  it('changes only the files of its table', () => {
    const changed = Object.keys(next).filter((path) => next[path] !== old[path]);
    expect(changed.map((path) => path.replace(/.*\//, '')).toSorted()).toEqual([
      'hastack-api-paste.ini',
      'hastack-openstack',
      'hastack-openstack.sources',
      'hastack.conf',
      'hastack.conf',
      'heat.conf',
      'ml2_conf.ini',
      'nova-api-metadata-uwsgi.ini',
      'nova-api-uwsgi.ini',
      'nova-novncproxy',
      'nova.conf',
      'placement-api-uwsgi.ini',
    ]);
    expect(next['/etc/nova/nova.conf']).toContain('[upgrade_levels]\ncompute = auto');
    expect(next[ARCHIVE_SOURCES]).toMatch(
      /Suites: trixie-gazpacho-backports .*\nSigned-By:\n -----BEGIN PGP.*\n \.\n/s,
    );
    for (const gone of Object.keys(RELEASES['gazpacho']?.entryPoints ?? {}))
      expect(Object.values(next).join('')).not.toContain(`= ${gone}\n`);
  });

  it("renames an option in the spec's overrides too", () => {
    const files = filesOf(runOf(`${NEXT}config: { ml2_conf.ini: { ml2: { tenant_network_types: vlan } } }`), 'ctl1');
    expect(files['/etc/neutron/plugins/ml2/ml2_conf.ini']?.match(/\w+_network_types.*/g)).toEqual([
      'project_network_types = vlan',
    ]);
  });

  it.each([
    { rule: 'unknown-release', more: 'release: gazpacho', says: 'is a preview' },
    { rule: 'unknown-release', more: `${NEXT}apt: { openstack: { except: [cmp1] } }`, says: 'shares nova and neutron' },
    { rule: 'unknown-release', more: `${NEXT}apt: { openstack: { except: [nobody] } }`, says: 'no host nobody' },
  ])('is refused with $more', ({ rule, more, says }) => {
    const critical = checkSpec(SPEC + more, 'a.yaml').findings.filter(({ severity }) => severity === 'critical');
    expect(critical).toMatchObject([{ rule: `spec.${rule}`, message: expect.stringContaining(says) }]);
  });
});

it('upgrades controllers first, and stops only the daemons of OpenStack', () => {
  const computes = SPEC.match(/^ {2}cmp\d:.*\n/gm) ?? [];
  const run = runOf(
    NEXT,
    SPEC.replaceAll(/^ {2}cmp\d:.*\n/gm, '').replace(/^hosts:\n/m, `hosts:\n${computes.join('')}`),
  );
  const hosts = upgradeHosts(run);
  expect(hosts.map(({ name }) => name)).toEqual(['ctl1', 'ctl2', 'ctl3', 'cmp1', 'cmp2']);
  const [controller, , , compute] = hosts.map((host) => daemonsOn(run, host));
  expect(compute?.toSorted()).toEqual(['neutron-ovn-metadata-agent.service', 'nova-compute.service']);
  expect(controller).toEqual(
    expect.arrayContaining(['keystone.service', 'hastack-horizon.service', 'cinder-volume.service']),
  );
  expect(schemaMigrations(run, hosts[0] as UpgradeHost).map(({ name }) => name)).toEqual(
    expect.arrayContaining(['keystone', 'nova', 'nova-cell0', 'neutron']),
  );
  expect(schemaMigrations(run, hosts[3] as UpgradeHost)).toEqual([]);
});

it.each([
  [NEXT, 'python3-nova 2:31.0.0-6\n', /cmp1 has 2025.1.*upgrade --to gazpacho/],
  ['', 'python3-nova 2:33.0.2-1\n', /cmp1 has 2026.1.*upgrade --to epoxy/],
  [NEXT, 'python3-nova 2:33.0.2-1\n', /^\[\]$/],
  [NEXT, 'python3-nova \n', /^\[\]$/],
])('judges a changed archive with %j and %j', async (more, stdout, says) => {
  const sessions = new Map([['cmp1', { run: async () => ({ code: 0, stdout, stderr: '' }) }]]);
  const changes = [{ host: 'cmp1', resource: `file:${ARCHIVE_SOURCES}` }];
  expect(
    JSON.stringify(
      await releaseGuard.refusals({ ...runOf(more).context, sessions, changes } as unknown as GuardContext),
    ),
  ).toMatch(says);
});

it('shows releases in status only once a host is begun', () => {
  const judged = (...stages: string[]) =>
    mixedReleases.judge(new Map(stages.map((stage, n) => [`h${n}`, stage && `${stage} epoxy gazpacho\n`])));
  expect([judged(''), judged('downloaded', 'downloaded')]).toEqual([[], []]);
  expect(judged('done', 'downloaded').map(({ detail }) => detail.split(';')[0])).toEqual(['gazpacho', 'epoxy']);
});

it('requires a passed rehearsal with the same versions', () => {
  const passed = { to: 'gazpacho', at: 'today', backup: '', packages: { a: '1', b: '1' }, migrations: [], apiGaps: {} };
  expect(() => requireRehearsal(passed, 'gazpacho', { a: '1', c: '2' })).not.toThrow();
  expect(() => requireRehearsal(passed, 'gazpacho', { b: '2' })).toThrow('had b 1, and the hosts would get 2');
  expect(() => requireRehearsal({ ...passed, failure: 'why' }, 'gazpacho', {})).toThrow('failed: why');
  expect(() => requireRehearsal(undefined, 'gazpacho', {})).toThrow('has been rehearsed');
});

it('names the table and the cause of a failed migration', () => {
  const stdout = `sqlalchemy.exc.OperationalError: (pymysql.err.OperationalError) (1060, "Duplicate column name 'x'")
[SQL: ALTER TABLE \`consumers\` ADD COLUMN x INT]`;
  expect(causeOf({ code: 1, stdout, stderr: '' })).toBe(" at the table consumers: Duplicate column name 'x'");
});
