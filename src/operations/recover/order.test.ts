// Several recoveries in one run: who waits for whom, and what a refusal stops.
import { describe, expect, test } from 'vitest';
import { checkReachable } from '../../engine/connect.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import type { Recovery, RecoveryVerdict } from '../../model/recovery.ts';
import { FakeTransport } from '../../remote/fake.ts';
import { recoverCluster } from './engine.ts';
import type { RecoverReport } from './report.ts';

interface Part {
  readonly id: string;
  readonly needs?: readonly string[];
  readonly last?: boolean;
  /** `slow`: it comes by itself, and is seen to get on for five hours. */
  readonly state: 'well' | 'down' | 'refused' | 'slow';
}

interface Outcome {
  readonly report: RecoverReport;
  /** Ids, in the order in which they were mended. */
  readonly mended: readonly string[];
  /** Ids that were looked at before anything was done. */
  readonly surveyed: readonly string[];
}

async function run(parts: readonly Part[], dryRun = false): Promise<Outcome> {
  const mended: string[] = [];
  const surveyed = new Set<string>();
  let agreed = false;
  const clock = fakeClock();
  const transport = new FakeTransport(
    new Map([
      [
        'ctl1',
        ({ text }) => {
          if (text.startsWith('mend ')) mended.push(text.slice(5));
          return { code: 0, stdout: '', stderr: '' };
        },
      ],
    ]),
  );
  const decide = ({ id, state }: Part): RecoveryVerdict => {
    if (!agreed) surveyed.add(id);
    if (state === 'slow' && clock.monotonic() < 5 * 3_600_000) return { kind: 'wait', reason: 'copies', getsOn: true };
    if (state === 'slow') mended.push(id);
    if (state === 'refused') return { kind: 'refuse', reason: `${id} cannot be judged`, hint: 'look' };
    if (state === 'well' || mended.includes(id)) return { kind: 'nothing-to-do', left: [] };
    const step = { host: 'ctl1', does: `mend ${id}`, script: { text: `mend ${id}` } };
    return { kind: 'steps', steps: [step], warnings: [], left: [] };
  };
  const recoveries = parts.map((part): Recovery<string> => ({
    ...part,
    hosts: ['ctl1'],
    read: () => ({ text: 'read' }),
    parse: (_host, output) => output,
    decide: () => ({ ...decide(part), evidence: [`${part.id}: ${part.state}`] }),
  }));
  const connections = await checkReachable({ transport, clock, emit: () => undefined }, ['ctl1']);
  const reach = { ...connections, power: new Map() };
  const recovering = recoverCluster({
    recoveries,
    ...reach,
    reach: async () => reach,
    without: [],
    dryRun,
    clock,
    emit: () => undefined,
    lock: async () => {
      agreed = true;
      return { lost: new AbortController().signal, release: () => Promise.resolve() };
    },
    confirm: () => Promise.resolve(),
    health: () => Promise.resolve([]),
  });
  await clock.runAll();
  return { report: await recovering, mended, surveyed: [...surveyed] };
}

describe('a refusal', () => {
  test('stops those that need it, also through another one, and no others', async () => {
    const { report, mended } = await run([
      { id: 'database', state: 'refused' },
      { id: 'address', state: 'down' },
      { id: 'units', state: 'down', needs: ['database'] },
      { id: 'services', state: 'down', needs: ['units'] },
    ]);
    expect(mended).toEqual(['address']);
    expect(report).toMatchObject({ state: 'left', steps: [{ does: 'mend address', ok: true }] });
    expect(report.left).toEqual([
      'database cannot be judged; look',
      'units: skipped until database is repaired',
      'services: skipped until units is repaired',
    ]);
  });

  test('with nothing else to do changes nothing, and shows all that was found', async () => {
    const { report, mended } = await run([
      { id: 'database', state: 'refused' },
      { id: 'broker', state: 'refused' },
      { id: 'units', state: 'down', needs: ['database'] },
    ]);
    expect([report.state, report.steps, mended]).toEqual(['refused', [], []]);
    expect(report.left).toEqual(['database cannot be judged; look', 'broker cannot be judged; look']);
    expect(report.evidence).toHaveLength(3);
  });
});

describe('what comes last', () => {
  const services: Part = { id: 'services', state: 'down', last: true };

  test('is looked at when the others are done', async () => {
    const { mended, surveyed, report } = await run([{ id: 'database', state: 'down' }, services]);
    expect([surveyed, mended, report.state]).toEqual([['database'], ['database', 'services'], 'repaired']);
  });

  test('is looked at at once when the others are well', async () => {
    const { report } = await run([{ id: 'database', state: 'well' }, services], true);
    expect(report.steps).toEqual([{ host: 'ctl1', does: 'mend services', ok: null }]);
  });
});

test('what gets on is waited for as long as it takes, and holds up no other', async () => {
  const { report, mended } = await run([
    { id: 'database', state: 'slow' },
    { id: 'broker', state: 'down' },
    { id: 'services', state: 'down', needs: ['database'] },
  ]);
  expect([mended, report.state]).toEqual([['broker', 'services', 'database'], 'repaired']);
});
