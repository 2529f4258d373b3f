// Whether the OSDs of a lost host are given up, from replies of Ceph as they were recorded; the scripts run in a real shell
// with a `ceph` that says what the test wants.
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { runShell } from '../../../test/support/run-shell.ts';
import { storageCluster } from '../../../test/support/storage-cluster.ts';
import type { HostView, RecoveryDecision } from '../../model/recovery.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { lostOsds } from './lost-osds.ts';
import { parseMap, readDisks } from './osd-map.ts';
import type { OsdMap } from './osd-map.ts';

const cluster = storageCluster();
const deployed = clusterComponents(cluster, COMPONENTS);
const recovery = lostOsds(clusterContext({ cluster, deployed, identity: fakeIdentity(cluster, deployed) }), 'sto3');

interface Ceph {
  /** `active+clean` → how many. */
  readonly groups: Readonly<Record<string, number>>;
  /** Of `ceph osd safe-to-destroy`. */
  readonly safe?: { readonly code: number; readonly says: string };
  readonly osds?: readonly (readonly [number, 'up' | 'down'])[];
}

const NO_CONCLUSION = {
  code: 11,
  says: 'Error EAGAIN: OSD(s) 4,5 have no reported stats, and not all PGs are active+clean; we cannot draw any conclusions.',
};
const MAPPED = { code: 16, says: 'Error EBUSY: OSD(s) 4 have 8 pgs currently mapped to them.' };
const LOST = [
  [5, 'down'],
  [4, 'down'],
] as const;

/** What a shell has to know to take this for Ceph; what is asked of it that changes something goes to stderr. */
function fake({ groups, safe = NO_CONCLUSION, osds = LOST }: Ceph): string {
  const tree = {
    nodes: [
      { id: -3, name: 'sto1', type: 'host', children: [0] },
      { id: 0, name: 'osd.0', type: 'osd', status: 'up' },
      { id: -7, name: 'sto3', type: 'host', children: osds.map(([id]) => id) },
      ...osds.map(([id, status]) => ({ id, name: `osd.${id}`, type: 'osd', status })),
    ],
  };
  const dump = { osds: osds.map(([id]) => ({ osd: id, uuid: `uuid-${id}` })) };
  const pgs = { pg_summary: { num_pg_by_state: Object.entries(groups).map(([name, num]) => ({ name, num })) } };
  return `timeout() { shift; "$@"; }
ceph() { case "$*" in
  *'osd tree'*) echo '${JSON.stringify(tree)}' ;;
  *'osd dump'*) echo '${JSON.stringify(dump)}' ;;
  *'pg stat'*) echo '${JSON.stringify(pgs)}' ;;
  *safe-to-destroy*) echo '${safe.says}' >&2; return ${safe.code} ;;
  *--force*) echo "asked: $*" >&2 ;;
  *purge*) echo "asked: $*" >&2; return ${safe.code} ;;
esac; }
`;
}

/** What a monitor host says; asked once of each. */
function answerOf(ceph: Ceph): string {
  const script = `${fake(ceph)}${recovery.read('sto1').text}`;
  const known = answers.get(script) ?? runShell(script).stdout;
  answers.set(script, known);
  return known;
}

const answers = new Map<string, string>();

function decided(ceph: Ceph | undefined, fresh = '', waited = 0): RecoveryDecision {
  const view = (host: string, output: string): HostView<OsdMap> => ({
    host,
    read: true,
    view: recovery.parse(host, output),
  });
  const away: HostView<OsdMap> = { host: 'sto1', read: false, reason: 'no route', power: 'unknown' };
  const monitor = ceph === undefined ? away : view('sto1', answerOf(ceph));
  return recovery.decide([monitor, view('sto3', fresh)], { without: ['sto3'], waited });
}

function told(...parameters: Parameters<typeof decided>): string {
  const verdict = decided(...parameters);
  if (verdict.kind === 'steps') return verdict.steps.map((step) => `${step.host} ${step.does}`).join();
  return verdict.kind === 'nothing-to-do' ? 'nothing' : `${verdict.kind}: ${verdict.reason}`;
}

const TAKEN_OUT = "sto1 take osd.5, osd.4 of the lost sto3 out of Ceph's map";

describe('OSDs of a storage host whose disks are gone', () => {
  it.each([
    { name: 'one of three hosts is lost', groups: { 'active+undersized+degraded': 96 } },
    { name: 'one of two hosts is lost: nothing is served', groups: { 'undersized+degraded+peered': 96 } },
    { name: 'Ceph has made all copies anew', groups: { 'active+clean': 96 }, safe: { code: 0, says: 'safe' } },
  ])('are taken out of the map: $name', (ceph) => {
    expect(told(ceph)).toBe(TAKEN_OUT);
  });

  it.each([
    { name: 'pools of one copy', groups: { 'active+clean': 90, 'stale+active+clean': 6 } },
    { name: 'unfound objects', groups: { 'active+clean': 95, 'active+recovery_unfound+degraded': 1 } },
    { name: 'the host of the other copy is down too', groups: { down: 4, 'active+clean': 92 } },
    { name: 'Ceph itself says no', groups: { 'active+clean': 96 }, safe: MAPPED },
  ])('stay when a placement group may miss them: $name', (ceph) => {
    expect(told(ceph)).toMatch(/^wait/);
    expect(told(ceph, '', 40)).toMatch(
      /^refuse: osd\.5, osd\.4 of the lost sto3 may have the only replica of some data: /,
    );
  });

  it('wait as long as Ceph looks for the data', () => {
    const ceph = { groups: { 'active+clean': 90, peering: 6 } };
    expect(told(ceph, '', 39)).toMatch(/^wait.*6 placement groups peering/);
    expect(told(ceph, '', 40)).toMatch(/^refuse/);
  });

  it('come with a warning when the other copies are doubtful', () => {
    expect(decided({ groups: { 'active+undersized+degraded+inconsistent': 1 } })).toMatchObject({
      kind: 'steps',
      warnings: [expect.stringMatching(/inconsistent replicas \(1 placement group active/)],
    });
  });

  it('stay when the new host made them, or when they answer: then the old host lives', () => {
    const groups = { 'active+undersized+degraded': 96 };
    expect(told({ groups }, 'held 4\nheld 5\n')).toBe('nothing');
    expect(told({ groups, osds: [[4, 'up']] })).toMatch(/^wait/);
    expect(told({ groups, osds: [[4, 'up']] }, '', 40)).toMatch(/^refuse: Ceph still sees osd.4/);
    expect(told({ groups, osds: [] })).toBe('nothing');
    expect(told(undefined)).toMatch(/^refuse: no Ceph monitor/);
    expect(told({ groups: {} }, '', 39)).toMatch(/^wait.*no Ceph manager answers/);
  });

  describe('whose disks are in the new host', () => {
    const ONLY_COPY = { groups: { 'stale+active+clean': 96 } };
    const disk = (id: number, named = 'named') => `disk /dev/sd${id} uuid-${id} ${named}\n`;

    it('stay, also with the only copy', () => {
      expect(told(ONLY_COPY, `${disk(4)}${disk(5)}${disk(5, 'other')}${disk(77)}`)).toBe('nothing');
      expect(decided(ONLY_COPY, `${disk(4)}${disk(5)}`)).toMatchObject({
        evidence: ['sto3: /dev/sd5 is the disk of osd.5 of the lost host', expect.stringContaining('/dev/sd4')],
      });
    });

    it('are to be named in the spec first', () => {
      expect(told(ONLY_COPY, `${disk(4)}${disk(5, 'other')}`)).toMatch(
        /^refuse: \/dev\/sd5 in the new sto3 is the disk/,
      );
    });

    it('serve before the others are given up, unless nothing can miss those', () => {
      expect(told(ONLY_COPY, disk(4), 40)).toBe('nothing');
      expect(decided(ONLY_COPY, disk(4), 40)).toMatchObject({
        evidence: [expect.any(String), expect.stringMatching(/^osd.5 stay in Ceph's map for now: run this again/)],
      });
      const whole = { groups: { 'active+undersized+degraded': 96 } };
      expect(told(whole, disk(4))).toBe("sto1 take osd.5 of the lost sto3 out of Ceph's map");
    });

    it('are found by what is written on them', () => {
      const directory = mkdtempSync(join(tmpdir(), 'hastack-disks-'));
      const path = join(directory, 'osd.img');
      copyFileSync(new URL('../../resources/testing/bluestore-label.bin', import.meta.url), path);
      const script = recovery.read('sto3').text.replaceAll('/srv/ceph/osd.img', path);
      const { stdout } = runShell(`lsblk() { echo ${path}; }\n${script}`);
      rmSync(directory, { recursive: true });
      expect(recovery.parse('sto3', stdout).disks).toEqual([
        { device: path, uuid: '0b1c2d3e-0000-4000-8000-000000000004', named: true },
        { device: path, uuid: '0b1c2d3e-0000-4000-8000-000000000004', named: false },
      ]);
    });
  });

  it('a rule names every disk but those that it excepts', () => {
    const directory = mkdtempSync(join(tmpdir(), 'hastack-disks-'));
    const [own, kept] = [join(directory, 'sdb'), join(directory, 'sdc')];
    const label = new URL('../../resources/testing/bluestore-label.bin', import.meta.url);
    for (const path of [own, kept]) copyFileSync(label, path);
    const script = readDisks({ rotational: true, except: [kept] });
    const { stdout } = runShell(`lsblk() { echo ${own} ${kept}; }\n${script}`);
    rmSync(directory, { recursive: true });
    expect(parseMap(stdout).disks.map(({ device, named }) => [device, named])).toEqual([
      [own, true],
      [kept, false],
    ]);
  });

  describe('right before they are taken out', () => {
    const verdict = decided({ groups: { 'active+undersized+degraded': 96 } });
    const text = verdict.kind === 'steps' ? verdict.steps[0].script.text : '';
    const run = (ceph: Ceph) => {
      const { code, stderr } = runShell(`${fake(ceph)}${text}`);
      return { code, asked: stderr.match(/asked:.*/g)?.map((line) => line.replace(/.*10 /, '')) ?? [], stderr };
    };

    it('everything is asked again, and Ceph is overruled only where it draws no conclusion', () => {
      expect(run({ groups: { 'active+undersized+degraded': 96 } })).toMatchObject({
        code: 0,
        asked: ['osd purge 5', 'osd purge 5 --force', 'osd purge 4', 'osd purge 4 --force'],
      });
      expect(run({ groups: { 'active+clean': 96 }, safe: { code: 0, says: 'safe' } })).toMatchObject({
        code: 0,
        asked: ['osd purge 5', 'osd purge 4'],
      });
    });

    it.each([
      [{ groups: { 'stale+active+clean': 1, 'active+clean': 95 } }, 'group missing 1 stale+active+clean'],
      [{ groups: { peering: 96 } }, 'group unsettled 96 peering'],
      [{ groups: { 'active+clean': 96 }, safe: MAPPED }, 'objection Error EBUSY'],
    ])('none is when it has become different: %j', (ceph, said) => {
      expect(run(ceph)).toMatchObject({ code: 1, asked: [], stderr: expect.stringContaining(said) });
    });

    it('none is when Ceph does not answer', () => {
      const { code, stderr } = runShell(`timeout() { return 124; }\n${text}`);
      expect([code, stderr]).toEqual([1, 'Ceph does not answer\n']);
    });
  });
});
