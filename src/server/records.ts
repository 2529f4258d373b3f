// What this machine keeps of the cluster, and of its twins: journals of runs, drills with their reports, backups. Files that are
// finished do not change, so each is read once.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Drill, Probe, Proof } from '../console/contract/proof.ts';
import { DRILLS } from '../drills/catalogue/registry.gen.ts';
import type { HistoryEntry } from '../drills/history.ts';
import { judgedSeconds } from '../drills/verdict.ts';
import { storedRun } from '../operations/runs/flow.ts';
import type { RunSummary } from '../operations/runs/flow.ts';
import { grouped } from '../lib/grouped.ts';
import type { DrillReport } from '../model/drill.ts';
import { readDrillHistory } from '../store/drill-history.ts';
import type { JournalLine } from '../store/journal.ts';
import { listRuns } from '../store/run-history.ts';
import { reportPath, stateLayout } from '../store/state-directory.ts';
import type { StateDirectory } from '../store/state-directory.ts';

export interface KnownRun extends RunSummary {
  readonly twins: boolean;
}

/** Runs that are looked at; of drills as many are drawn. */
const MOST_RUNS = 200;
const TREND = 20;
/** Early versions kept a journal of them too. */
const ONLY_LOOKED: readonly string[] = ['status', 'plan'];

export class Records {
  readonly #places: readonly { readonly state: StateDirectory; readonly twins: boolean }[];
  readonly #runs = new Map<string, KnownRun>();
  readonly #reports = new Map<string, ReadonlyMap<string, Drill['last']>>();

  constructor(stateRoot: string) {
    const state = stateLayout(stateRoot);
    this.#places = [
      { state, twins: false },
      { state: stateLayout(state.lab), twins: true },
    ];
  }

  /** The newest first. */
  runs(): readonly KnownRun[] {
    return this.#places
      .flatMap(({ state, twins }) =>
        listRuns(state.runs)
          .slice(-MOST_RUNS)
          .map((id) => this.#run(state, id, twins)),
      )
      .filter(({ command }) => !ONLY_LOOKED.includes(command))
      .toSorted((a, b) => (a.id < b.id ? 1 : -1));
  }

  /** Undefined: there is no such run. */
  journal(id: string): readonly JournalLine[] | undefined {
    const place = this.#places.find(({ state }) => listRuns(state.runs).includes(id));
    return place === undefined ? undefined : storedRun(place.state.runs, id).events;
  }

  /** The page of a drill's report. */
  report(id: string): string | undefined {
    if (!/^[\w-]+$/.test(id)) return undefined;
    const paths = this.#places.map(({ state }) => reportPath(state, id, 'html'));
    const path = paths.find((each) => existsSync(each));
    return path === undefined ? undefined : readFileSync(path, 'utf8');
  }

  proof(): Proof {
    const backups = this.runs().filter((run) => run.command === 'backup' && run.result === 'ok' && !run.twins);
    const taken = backups.find(({ typed = '' }) => !typed.includes('--from'));
    const proved = backups.find(({ typed = '' }) => typed.includes('--verify'));
    return {
      backup: taken?.startedAt ?? null,
      restore: proved?.startedAt ?? null,
      drills: this.#places.flatMap(({ state, twins }) => this.#drills(state, twins)),
    };
  }

  #run(state: StateDirectory, id: string, twins: boolean): KnownRun {
    const key = join(state.runs, id);
    const known = this.#runs.get(key);
    if (known !== undefined) return known;
    const run = { ...readRun(state.runs, id), twins };
    if (run.result !== 'running') this.#runs.set(key, run);
    return run;
  }

  #drills(state: StateDirectory, twins: boolean): readonly Drill[] {
    const entries = readDrillHistory(state) as readonly HistoryEntry[];
    const byName = grouped(entries, ({ drill }) => drill);
    return [...byName].map(([name, all]) => {
      const known = DRILLS.find((drill) => drill.name === name.split(':')[0]);
      const newest = all.at(-1)?.runId ?? '';
      return {
        name,
        title: known?.title ?? name,
        fault: known?.fault ?? null,
        twins,
        trend: all.slice(-TREND).map(({ runId, startedAt, verdict, measured }) => ({
          run: runId,
          at: startedAt,
          verdict,
          longest: Math.max(0, ...Object.values(measured)),
        })),
        last: this.#lastOf(state, newest).get(name) ?? null,
      };
    });
  }

  #lastOf(state: StateDirectory, id: string): ReadonlyMap<string, Drill['last']> {
    const path = reportPath(state, id, 'json');
    const known = this.#reports.get(path) ?? readReport(path);
    this.#reports.set(path, known);
    return known;
  }
}

/** A colleague's journal may be closed to us: the others are still of use. */
function readRun(runs: string, id: string): RunSummary {
  try {
    const { events: _, damaged: _damaged, ...summary } = storedRun(runs, id);
    return summary;
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return { id, command: '', startedAt: '', result: 'unknown', seconds: 0, changed: 0, reason };
  }
}

function readReport(path: string): ReadonlyMap<string, Drill['last']> {
  if (!existsSync(path)) return new Map();
  let report: DrillReport;
  try {
    report = JSON.parse(readFileSync(path, 'utf8')) as DrillReport;
  } catch {
    return new Map();
  }
  return new Map(
    report.drills.map(({ name, fault, reason, probes }) => [
      name,
      {
        run: report.runId,
        target: fault.target,
        reason,
        probes: probes.map((probe): Probe => ({
          name: probe.name,
          does: probe.does,
          measured: judgedSeconds(probe),
          predicted: probe.predicted,
          limit: probe.limitSeconds,
          lostWrites: probe.lostWrites ?? 0,
        })),
      },
    ]),
  );
}
