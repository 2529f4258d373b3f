// Each layout and kind of storage, under seeded combinations of the other answers: the spec passes
// `check`, renders for servers and for twins, and has exactly the protections that `init` does not list as off.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { cases } from '../../test/support/cases.ts';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { wantsMetrics } from '../components/ceph/metrics.ts';
import { COMPONENTS } from '../components/registry.gen.ts';
import type { Cluster } from '../model/cluster.ts';
import type { Finding } from '../model/finding.ts';
import { clusterComponents, desiredState } from '../run/desired.ts';
import { checkSpec, requireCluster } from '../spec/check.ts';
import { layTwinProfile } from '../spec/twin-profile.ts';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

const folder = mkdtempSync(join(tmpdir(), 'hastack-init-'));
const file = join(folder, 'cluster.yaml');
writeFileSync(join(folder, 'mail.password'), 'secret\n', { mode: 0o600 });
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const DISKS = ['empty', 'ssd', 'hdd'];
const CEPH = [...DISKS, 'file'];
const SHAPES = [
  ...[1, 2, 3, 4].flatMap((servers) => [CEPH, ['nfs']].map((disks) => ({ servers, layout: '', disks }))),
  ...[CEPH, ['nfs'], ['existing']].map((disks) => ({ servers: 5, layout: 'instances-apart', disks })),
  { servers: 3, layout: '', disks: ['existing'] },
  { servers: 8, layout: 'storage-apart', disks: CEPH },
  { servers: 2, layout: 'drbd-pair', disks: DISKS },
];

const MAIL = '--mail ops@example.org --mail-server mail.example.org:587';

function commandLines({ servers, layout, disks }: (typeof SHAPES)[number]): fc.Arbitrary<string> {
  const bmcs = [`--bmc-addresses 10.10.9.1-${servers}`, `--bmc-addresses 10.10.1.201-20${servers} --bmc-kind ipmi`];
  const choices = [
    [`init --json -o - --servers ${servers}`],
    [layout === '' ? '' : `--layout ${layout}`],
    disks.map((each) => `--disks ${each}${each === 'nfs' ? ' --nfs-images nas:/a --nfs-volumes nas:/b' : ''}`),
    ...(layout === 'drbd-pair' ? [bmcs, ['--quorum-device none', '--quorum-device 10.10.1.13']] : []),
    servers > 2 ? ['', ...bmcs, ...(servers === 3 ? ['--watchdog yes'] : [])] : [''],
    servers > 1 ? ['', '--data 10.10.10.0/24'] : [''],
    [
      '',
      '--external none',
      '--external-interface none',
      '--external-interface eno1',
      '--external 192.168.100.0/24 --external-interface eno1.120',
    ],
    ['', MAIL, `${MAIL} --mail-user alerts`],
    ['', '--project none', '--project 2027'],
  ];
  return fc.tuple(...choices.map((each) => fc.constantFrom(...each))).map((parts) => parts.join(' ').trim());
}

async function json<T>(words: readonly string[]): Promise<T> {
  const world = fakeWorld();
  expect(await runCli(words, world), world.printed.out).toBeLessThan(2);
  return JSON.parse(world.printed.out) as T;
}

function render(cluster: Cluster): readonly string[] {
  const deployed = clusterComponents(cluster, COMPONENTS);
  desiredState(cluster, deployed, fakeIdentity(cluster, deployed));
  return deployed.map(({ component }) => component.id);
}

it.each(SHAPES)('$servers servers $layout on $disks', async (shape) => {
  const property = fc.property(commandLines(shape), async (line) => {
    const fenced = /--bmc|--watchdog/.test(line);
    const alerts = line.includes('--mail');
    const existing = line.includes('existing');
    const { text, off } = await json<{ text: string; off: readonly Finding[] }>(line.split(/ +/));
    writeFileSync(file, text);
    const { findings } = await json<{ findings: readonly Finding[] }>(['check', '--json', file]);
    const rules = findings.filter(({ severity }) => severity !== 'info').map(({ rule }) => rule);
    expect(new Set(rules)).toEqual(
      new Set([
        ...(/--external\S* none/.test(line) ? ['spec.no-external-network'] : []),
        ...(fenced && line.includes('nfs') ? ['spec.instance-ha-local-disks'] : []),
        // Its ceph.conf and keyrings are not there, so only its twins render.
        ...(existing ? ['spec.existing-ceph'] : []),
      ]),
    );

    const cluster = requireCluster(checkSpec(text, file));
    const twins = layTwinProfile(cluster, {}).cluster;
    for (const ids of (existing ? [twins] : [cluster, twins]).map(render))
      expect(['cinder', 'instance-ha', 'monitoring'].map((id) => ids.includes(id))).toEqual([true, fenced, alerts]);

    const listed = (start: string): boolean => off.some(({ message }) => message.startsWith(start));
    expect(listed('Instance HA is off')).toBe(!fenced && shape.servers > 1);
    expect(listed('Alerting is off')).toBe(!alerts);
    if (shape.disks === CEPH) expect(wantsMetrics(cluster)).toBe(alerts);
    expect(listed('There is no failover')).toBe(!fenced && shape.servers < 3);
    expect(listed('There is no quorum device')).toBe(line.includes('--quorum-device none'));
    expect(listed('Storage on NFS')).toBe(line.includes('nfs'));
  });
  // Without shrinking: the failing command line is short already.
  await fc.assert(property, { numRuns: cases(10), endOnFailure: true });
});
