// What an operator reads after an incident: journals of this version, of the first one, and of runs that were killed.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { fakeClock } from '../../lib/fake-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { HastackError } from '../../model/error.ts';
import { journalOf } from '../../run/run-journal.ts';
import { fakeWorld } from '../fake-world.ts';
import { runCli } from '../run.ts';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'hastack-runs-'));
  mkdirSync(join(root, 'runs'));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

async function hastack(...words: readonly string[]) {
  const world = fakeWorld();
  const code = await runCli([...words, '--state', root], world);
  return { code, ...world.printed };
}

const json = async (...words: readonly string[]) => JSON.parse((await hastack(...words, '--json')).out);

function write(id: string, ...events: readonly object[]): void {
  const lines = events.map((event, index) => JSON.stringify({ at: `2026-12-01T10:00:0${index}.000Z`, ...event }));
  writeFileSync(join(root, 'runs', `${id}.jsonl`), `${lines.join('\n')}\n`);
}

const began = (command: string) => ({ event: 'run-started', runId: 'x', command, cluster: 'campus', hosts: 3 });
const change = { host: 'ctl1', component: 'galera', resource: 'file:/etc/x', action: 'create', reason: 'missing' };
const changed = { event: 'change-finished', host: 'ctl1', change, ok: true };
const end = (ok: boolean) => ({ event: 'run-finished', runId: 'x', ok, changed: 4, seconds: 12.5 });

/** As run/run.ts keeps it. */
function journal(typed = 'apply --limit ctl2') {
  const given = { cluster: sampleCluster(), command: 'apply', typed, stateRoot: root, random: systemRandom };
  return journalOf({ ...given, clock: fakeClock(), emit: () => undefined }, join(root, 'runs'));
}

describe('runs', () => {
  it('lists runs of the first version, newest first, without those that only looked', async () => {
    write('20261201-100000-aaaaaa', began('apply'), changed, end(true));
    write('20261202-100000-bbbbbb', began('status'));
    write(
      '20261203-100000-cccccc',
      began('verify'),
      { event: 'step-finished', name: 'log-in', ok: false, seconds: 1, detail: '503' },
      end(false),
    );
    write('20261204-100000-dddddd', began('apply'), changed);
    write('20261205-100000-eeeeee', began('recover'), changed);
    expect((await json('runs')).runs).toEqual([
      expect.objectContaining({ command: 'recover', result: 'unknown' }),
      expect.objectContaining({ command: 'apply', result: 'stopped', changed: 1, seconds: 1 }),
      expect.objectContaining({ command: 'verify', result: 'failed', reason: 'log-in: 503' }),
      expect.objectContaining({ command: 'apply', result: 'ok', changed: 4, seconds: 12.5 }),
    ]);
    expect((await hastack('runs')).out).toMatch(
      /^20261205.*\n20261204-100000-dddddd .* stopped .*\n20261203.*log-in: 503\n/,
    );
    expect((await json('runs', '--all')).runs).toHaveLength(5);
  });

  it('lists the others when one cannot be read', async () => {
    write('20261201-100000-aaaaaa', began('apply'), changed, end(true));
    symlinkSync(join(root, 'gone'), join(root, 'runs', '20261202-100000-bbbbbb.jsonl'));
    expect((await json('runs')).runs).toMatchObject([
      { result: 'unknown', startedAt: '2026-12-02T10:00:00.000Z', reason: expect.stringContaining('ENOENT') },
      { result: 'ok' },
    ]);
  });

  it('says that there is none', async () => {
    expect(await hastack('runs')).toMatchObject({ code: 0, out: 'no run yet\n' });
  });
});

describe('runs show', () => {
  it('says who did what and why it failed, though the error only ended the program', async () => {
    const run = journal();
    run.failed(new HastackError({ code: 'lock-held', message: 'anna holds the lock', hint: 'wait' }));
    run.close();
    const { code, out } = await hastack('runs', 'show');
    expect(code).toBe(0);
    expect(out).toMatch(/^command {2}hastack apply --limit ctl2$/m);
    expect(out).toMatch(/ by \S+@\S+$/m);
    expect(out).toMatch(/^result {3}failed/m);
    expect(out).toMatch(/^reason {3}anna holds the lock$/m);
  });

  it('tells one that still runs from one that was interrupted', async () => {
    const run = journal();
    expect(await json('runs', 'show', run.id)).toMatchObject({ result: 'running' });
    run.failed(new HastackError({ code: 'interrupted', message: 'interrupted', hint: '' }));
    run.close();
    expect(await json('runs', 'show', run.id)).toMatchObject({ result: 'interrupted', changed: 0 });
  });

  it('finds a run by the beginning of its id, and reads past a torn line', async () => {
    write('20261201-100000-aaaaaa', began('apply'), changed, end(true));
    write('20261202-100000-bbbbbb', began('apply'), changed, end(true));
    writeFileSync(join(root, 'runs', '20261202-100000-bbbbbb.jsonl'), '{"event":"no', { flag: 'a' });
    expect(await json('runs', 'show', '20261202')).toMatchObject({ result: 'ok', damaged: 0, events: [{}, {}, {}] });
    expect((await hastack('runs', 'show', '20261202', '--verbose')).out).toContain('ctl1: create file:/etc/x');
    expect(await json('runs', 'show', 'cloud.yaml')).toMatchObject({ id: '20261202-100000-bbbbbb' });
    expect(await json('runs', 'show', 'cloud.yaml', '20261201')).toMatchObject({ id: '20261201-100000-aaaaaa' });
    expect(await hastack('runs', 'show', '2026120')).toMatchObject({
      code: 2,
      err: expect.stringContaining('is the beginning of 2 runs'),
    });
    expect(await hastack('runs', 'show', '2025')).toMatchObject({
      code: 2,
      err: expect.stringContaining('no run 2025'),
    });
  });

  it('has its ids completed', async () => {
    write('20261201-100000-aaaaaa', began('apply'), end(true));
    const world = fakeWorld();
    await runCli(['internal-complete', '--', 'runs', 'show', '--state', root, '2026'], world);
    expect(world.printed.out).toContain('20261201-100000-aaaaaa');
  });
});

it('needs of a spec that is being edited only the name of the cluster', async () => {
  const world = fakeWorld();
  world.disk.set('cloud.yaml', 'cluster: campus # ours\nhosts: [\n');
  expect(await runCli(['runs', 'cloud.yaml'], world)).toBe(0);
  expect(world.printed.out).toBe('no run yet\n');
});
