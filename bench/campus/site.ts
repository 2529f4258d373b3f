// The benchmark's cloud in its directory: its spec, hastack as users run it, and the database that answers are checked against.
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import process from 'node:process';
import { parse, parseDocument } from 'yaml';
import type { Document } from 'yaml';
import { consoleRun } from '../../src/lab/console.ts';
import type { Lab } from '../../src/lab/context.ts';
import { run } from '../../test/real/support/lab-tools.ts';
import { labOf } from '../../test/real/support/stock-client.ts';
import { Meter } from '../lib/measure.mjs';

export interface Size {
  readonly name: 'small' | 'large';
  readonly computes: number;
  readonly instances: number;
  readonly students: number;
  /** Timed runs of each command. Without any, the run that samples its memory is timed. */
  readonly runs: number;
}

export const SIZES: readonly Size[] = [
  { name: 'small', computes: 3, instances: 100, students: 20, runs: 3 },
  { name: 'large', computes: 30, instances: 1000, students: 200, runs: 0 },
];
export const CONTROLLERS = ['ctl1', 'ctl2', 'ctl3'];
export const PROGRAM = resolve(import.meta.dirname, '../../dist/main.js');

export interface Cost {
  readonly seconds: number;
  readonly peakMiB?: number;
}

interface Outcome extends Cost {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

interface Running {
  readonly memory?: boolean;
  readonly codes?: readonly number[];
}

export function computeName(number: number): string {
  return `cmp${String(number).padStart(2, '0')}`;
}

export class Site {
  readonly directory: string;
  readonly spec: string;
  readonly #meter: Meter;

  constructor(directory: string, template = 'campus.yaml') {
    this.directory = resolve(directory);
    this.spec = join(this.directory, 'cluster.yaml');
    this.#meter = new Meter(`bench-${process.pid}-${template}`);
    if (existsSync(this.spec)) return;
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, 'blank.raw'), Buffer.alloc(2 ** 20));
    writeFileSync(join(directory, 'backups.key'), 'the key of the twins\n');
    copyFileSync(join(import.meta.dirname, template), this.spec);
  }

  edit(change: (spec: Document) => void): void {
    const spec = parseDocument(readFileSync(this.spec, 'utf8'));
    change(spec);
    writeFileSync(this.spec, spec.toString());
  }

  /** Rejects unless it exits with one of `codes`. Sampling its `memory` slows it down. */
  async hastack(command: string, { memory = false, codes = [0] }: Running = {}): Promise<Outcome> {
    const words = [...command.split(' '), '--lab', this.spec];
    let latest = '';
    using _progress = setInterval(
      () => console.log(`  ${command}: ${latest.trim().split('\n').at(-1)?.slice(0, 160)}`),
      60_000,
    );
    const outcome: Outcome = await this.#meter.run([process.execPath, PROGRAM, ...words], {
      memory,
      timeoutSeconds: 7200,
      onOutput: (text: string) => void (latest = text),
    });
    if (codes.includes(outcome.code)) return outcome;
    const failedChecks = outcome.stdout.match(/\{[^{}]*"ok": ?false[^{}]*\}/g)?.join('\n');
    const said = `${failedChecks ?? outcome.stdout.slice(-4000)}${outcome.stderr.slice(-4000)}`;
    throw new Error(`hastack ${command}: exit ${outcome.code}\n${said}`);
  }

  /** Outside the meter, which ends what a command leaves running: here the lab's BMCs. */
  async twins(command: 'up' | 'down'): Promise<void> {
    await run(process.execPath, [PROGRAM, 'lab', command, this.spec]);
  }

  async lab(): Promise<Lab> {
    return labOf(this.spec);
  }

  /** Of a user in `cloud:`. */
  async password(user: string): Promise<string> {
    const file = join((await this.lab()).stateDir, 'credentials', 'users.yaml');
    return (parse(readFileSync(file, 'utf8')) as Record<string, string>)[`Default/${user}`] ?? '';
  }

  async on(host: string, text: string, timeout = 300): Promise<string> {
    const { code, stdout, stderr } = await consoleRun(await this.lab(), host, { text, timeout });
    if (code !== 0) throw new Error(`${host}: exit status ${code}: ${stderr}${stdout}`);
    return stdout;
  }

  /** The first column of each row, sorted. */
  async sql(query: string, host = 'ctl1'): Promise<readonly string[]> {
    const rows = await this.on(host, `mariadb -N <<'END'\nSET wsrep_sync_wait = 1; ${query}\nEND`);
    return rows.split('\n').filter(Boolean).toSorted();
  }

  async instances(where = 'TRUE', column = 'uuid'): Promise<readonly string[]> {
    return this.sql(`SELECT ${column} FROM nova.instances WHERE deleted = 0 AND ${where}`);
  }

  /** Keeps a figure in the directory, until the step `record` adds all of them to bench/results. */
  note(name: string, figure: object): void {
    console.log(name, JSON.stringify(figure));
    writeFileSync(join(this.directory, 'figures.json'), JSON.stringify({ ...this.figures(), [name]: figure }, null, 1));
  }

  figures(): Readonly<Record<string, object>> {
    const file = join(this.directory, 'figures.json');
    return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Record<string, object>) : {};
  }

  async close(): Promise<void> {
    await this.#meter.close();
  }
}

/** Resolves with the seconds that it took. */
export async function until(what: string, minutes: number, holds: () => Promise<boolean>): Promise<number> {
  const began = performance.now();
  /* oxlint-disable no-await-in-loop */
  while (!(await holds())) {
    if (performance.now() - began > minutes * 60_000) throw new Error(`not within ${minutes} minutes: ${what}`);
    await new Promise((done) => setTimeout(done, 2000));
  }
  /* oxlint-enable no-await-in-loop */
  return (performance.now() - began) / 1000;
}
