// The rehearsal of every layout, with a program that answers like `hastack rehearse --json`.
import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { DRILLS } from '../../src/drills/catalogue/registry.gen.ts';
import { sampleReport } from '../../src/drills/testing/sample-report.ts';
import type { DrillReport } from '../../src/model/drill.ts';
import { checkSpec, requireCluster } from '../../src/spec/check.ts';

const REPOSITORY = resolve(import.meta.dirname, '../..');
const root = mkdtempSync(join(tmpdir(), 'hastack-layouts-'));
const program = join(root, 'hastack');
const PAGE = 'docs/reference/layouts.md';

/** The sample's attempts carry no figures. */
const REPORT: DrillReport = {
  ...sampleReport(),
  drills: sampleReport().drills.map((drill) => ({
    ...drill,
    attempts: drill.attempts.map((attempt) => ({
      ...attempt,
      measured: Object.fromEntries(drill.probes.map(({ name, measuredSeconds }) => [name, measuredSeconds])),
    })),
  })),
};

afterAll(() => rmSync(root, { recursive: true, force: true }));
beforeEach(() => {
  for (const name of readdirSync(root)) rmSync(join(root, name), { recursive: true });
  cpSync(join(REPOSITORY, 'examples'), join(root, 'examples'), { recursive: true });
  cpSync(join(REPOSITORY, 'campaigns/own-kernels.yaml'), join(root, 'campaigns/own-kernels.yaml'));
  writeFileSync(join(root, 'report.json'), JSON.stringify(REPORT));
  mkdirSync(join(root, 'src/lab'), { recursive: true });
  for (const path of ['package-lock.json', 'src/lab/up.ts', 'src/lab/up.test.ts']) writeFileSync(join(root, path), '');
});

/** Every call is noted; `fail` and `kill` say what becomes of the rehearsal of a layout. */
function answer({ fail = '', kill = '' } = {}): void {
  const step = (name: string, seconds: number, ok = true) => ({ event: 'step-finished', name, ok, seconds });
  const notes = ['installing Debian', 'unpacked 5 packages'].map((message) => ({ event: 'note', message }));
  const both = [...notes, step('lab up', 20), step('apply', 301.4), step('verify: log in', 1)];
  const end = { event: 'run-finished', runId: 'r', changed: 900, seconds: 1000 };
  const failure = { event: 'failed', code: 'refused', message: 'volume: no | answer', hint: '' };
  const good = [...both, step('verify', 60), step('plan', 2), { ...end, ok: true, report: 'report.html' }];
  const bad = [...both, step('verify', 60, false), failure, { ...end, ok: false }];
  const lines = (events: readonly object[]): string => events.map((event) => `${JSON.stringify(event)}\n`).join('');
  writeFileSync(join(root, 'good'), lines(good));
  writeFileSync(join(root, 'bad'), lines(bad));
  const source = `#!/bin/sh
echo "$*" >> calls
[ "$1" = init ] && exec '${REPOSITORY}/hastack' "$@"
[ "$1" = rehearse ] || exit 0
mkdir -p "$4"
case "$7" in
  */${kill}.yaml) kill -9 $$ ;;
  */${fail}.yaml) cat bad; exit 1 ;;
  *) cat good ;;
esac
`;
  writeFileSync(program, source, { mode: 0o755 });
}

function layouts(...args: readonly string[]) {
  const script = join(REPOSITORY, 'scripts/layouts.mjs');
  const options = { cwd: root, env: { ...process.env, HASTACK: program } };
  return new Promise<{ code: number; out: string }>((done) => {
    const child = execFile(process.execPath, [script, ...args], options, (_error, stdout, stderr) =>
      done({ code: child.exitCode ?? -1, out: stdout + stderr }),
    );
  });
}

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const rehearsed = (): readonly string[] =>
  read('calls')
    .split('\n')
    .filter((line) => line.startsWith('rehearse'))
    .map((line) => /([^/]+)\.yaml$/.exec(line)?.[1] ?? '');

describe('npm run layouts', () => {
  it(
    'rehearses every layout with drills that there are, on specs that can be deployed',
    { timeout: 60_000 },
    async () => {
      answer();
      expect((await layouts()).code).toBe(0);
      expect(rehearsed()).toHaveLength(11);
      const known = new Set(DRILLS.map(({ name }) => name));
      for (const line of read('calls')
        .split('\n')
        .filter((each) => each.startsWith('rehearse'))) {
        const [, drills = '', file = ''] = /--drills (\S+) (\S+)$/.exec(line) ?? [];
        const cluster = requireCluster(checkSpec(read(file), file));
        for (const name of drills.split(',')) {
          const drill = DRILLS.find((each) => each.name === name);
          expect(known).toContain(name);
          expect(drill?.shape?.(cluster), `${name} on ${file}`).not.toBe(false);
          expect(Object.keys(cluster.services)).toEqual(expect.arrayContaining([...(drill?.services ?? [])]));
        }
      }
      expect(read('.hastack/layouts/split-plane-l3-ha.yaml')).toContain('\n  neutron: { backend: ovs }\n');
    },
  );

  it('says on a page what was deployed, checked and drilled', async () => {
    answer();
    await layouts('ceph');
    const page = read(PAGE);
    expect(page).toMatch(/\| \[ceph\]\(#ceph\) \| 5 min 1 s \| passed \| empty \| \d of \d \| \d{4}-\d\d-\d\d \|/);
    expect(page).toContain('| [split-plane](#split-plane) | | | | | not yet | |');
    expect(page).toContain(` | ${JSON.parse(read('campaigns/layouts/ceph.json')).hastack.commit} |\n`);
    const [drill] = REPORT.drills;
    const [probe] = drill?.probes ?? [];
    const predicted = `${probe?.predicted?.low.toFixed(1)} to ${probe?.predicted?.high.toFixed(1)}`;
    const row = `${probe?.name} | ${predicted} | ${probe?.measuredSeconds.toFixed(1)} | 0 | ${drill?.verdict} |`;
    expect(page).toContain(`| ${drill?.name} | ctl1 | ${row}`);
    expect(page).toContain('Rehearsed on');
  });

  it("marks a drill that needed the twins' tolerance, with the limit that it missed", async () => {
    const reason = "passed only with the twins' 3x tolerance: recovery took 562 s, allowed are 300 s";
    const passed = { ...REPORT.drills[0], verdict: 'pass' };
    const drills = [
      { ...passed, name: 'quick', reason: 'no acknowledged write lost' },
      { ...passed, name: 'slow', reason },
    ];
    writeFileSync(join(root, 'report.json'), JSON.stringify({ ...REPORT, drills }));
    answer();
    await layouts('ceph');
    const page = read(PAGE);
    expect(page).toMatch(/^\| quick \|.* \| pass \|$/m);
    expect(page).toMatch(/^\| slow \|.* \| pass, with tolerance \|$/m);
    expect(page).toContain(`\nslow: ${reason}\n`);
    expect(page).not.toContain('\nquick: ');
  });

  it('prints every step, and activity only when nothing was printed recently', async () => {
    answer();
    expect((await layouts('ceph')).out).toContain(
      'ceph: … installing Debian\nceph: ✓ lab up 20 s\nceph: ✓ apply 301 s\n',
    );
  });

  it('goes on after a kill, repeats what failed, and leaves alone what passed', { timeout: 120_000 }, async () => {
    answer({ fail: 'three-plus-2n', kill: 'split-plane' });
    const killed = await layouts();
    expect(killed.code).toBe(130);
    expect(rehearsed()).toEqual(['three-controllers', 'three-plus-2n', 'load-balancer-pair', 'split-plane']);
    expect(read(PAGE)).toContain(String.raw`**Failed**: volume: no \| answer`);
    expect(existsSync(join(root, 'campaigns/layouts/split-plane.json'))).toBe(false);
    rmSync(join(root, 'calls'));
    answer();
    expect((await layouts()).code).toBe(0);
    expect(rehearsed()).toEqual([
      'three-plus-2n',
      'split-plane',
      'split-plane-l3-ha',
      'ceph',
      'pacemaker-all',
      'two-node-drbd',
      'own-kernels',
      'three-servers',
      'eight-servers',
    ]);
    // Twins that a kill left are in the way of the next ones.
    expect(read('calls').split('rehearse')[0]).toContain('lab down --state .hastack/layouts/split-plane ');
    rmSync(join(root, 'calls'));
    await layouts();
    expect(rehearsed()).toEqual([]);
    await layouts('ceph');
    expect(rehearsed()).toEqual(['ceph']);
    await layouts('--anew');
    expect(rehearsed()).toHaveLength(12);
  });

  it.each([
    ['src/lab/up.ts', 11],
    ['examples/ceph.yaml', 1],
    ['src/lab/up.test.ts', 0],
  ])('after a change to %s, repeats %d layouts that had passed', { timeout: 120_000 }, async (path, count) => {
    answer();
    await layouts();
    rmSync(join(root, 'calls'));
    writeFileSync(join(root, path), `${read(path)}\n`);
    expect((await layouts()).out).toContain('11 of 11 layouts have passed on this code');
    expect(rehearsed()).toHaveLength(count);
  });

  it('fails when a layout fails, and names those that there are', async () => {
    answer({ fail: 'ceph' });
    expect((await layouts('ceph')).code).toBe(1);
    const { code, out } = await layouts('cehp');
    expect([code, out]).toEqual([2, expect.stringContaining('split-plane-l3-ha, ceph')]);
  });
});

it('the page in docs is made of the results that are kept', async () => {
  const kept = join(REPOSITORY, 'campaigns/layouts');
  if (existsSync(kept)) cpSync(kept, join(root, 'campaigns/layouts'), { recursive: true });
  await layouts('--page');
  expect(read(PAGE)).toBe(readFileSync(join(REPOSITORY, PAGE), 'utf8'));
});
