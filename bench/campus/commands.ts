// What an operator runs, timed, with each answer checked against the database.
import { deepStrictEqual, ok } from 'node:assert';
import { setTimeout } from 'node:timers/promises';
import { CONFIG, PROGRAMS } from '../../src/components/backups/layout.ts';
import type { LiveReport } from '../../src/doctor/live/problem.ts';
import type { UsageReport } from '../../src/model/usage.ts';
import type { Status } from '../../src/operations/status/flow.ts';
import { median } from '../lib/results.mjs';
import { until } from './site.ts';
import type { Site, Size } from './site.ts';

type Check = (site: Site, stdout: string) => Promise<void> | void;

interface Command {
  readonly flags?: string;
  readonly check?: Check;
  readonly runs?: number;
  readonly codes?: readonly number[];
}

export const COMMANDS: Readonly<Record<string, Command>> = {
  status: { check: checkStatus },
  // Any change fails it.
  plan: { flags: ' --detailed-exitcode' },
  apply: { flags: ' --yes', check: checkApply },
  usage: { check: checkUsage },
  // It exits 1 for an incident in the logs, such as a VIP that moved while the twins lacked CPU time.
  doctor: { check: checkDoctor, runs: 1, codes: [0, 1] },
};

export async function timeCommand(site: Site, size: Size, name: string): Promise<void> {
  const { flags = '', check, runs = Infinity, codes = [0] } = COMMANDS[name] ?? {};
  const command = `${name}${flags} --json`;
  const { seconds, peakMiB, stdout } = await site.hastack(command, { memory: true, codes });
  await check?.(site, stdout);
  const times: number[] = [];
  // oxlint-disable-next-line no-await-in-loop
  while (times.length < Math.min(runs, size.runs)) times.push((await site.hastack(command, { codes })).seconds);
  site.note(`${size.name}.${name}`, { seconds: times.length === 0 ? seconds : median(times), peakMiB });
}

async function checkStatus(site: Site, stdout: string): Promise<void> {
  const { checks } = JSON.parse(stdout) as Status;
  const computes = new Set(checks.filter(({ component }) => component === 'nova-compute').map(({ host }) => host));
  const known = await site.sql("SELECT host FROM nova.services WHERE deleted = 0 AND `binary` = 'nova-compute'");
  deepStrictEqual([...computes].toSorted(), known);
}

function checkApply(_site: Site, stdout: string): void {
  ok(!stdout.includes('"change-finished"'), 'apply changed something');
}

/** An instance counts from some time between its creation and its last launch. */
async function checkUsage(site: Site, stdout: string): Promise<void> {
  const { projects, total, recordedUntil } = JSON.parse(stdout) as UsageReport;
  const [from, to] = [(JSON.parse(stdout) as UsageReport).from, recordedUntil].map((at) => Date.parse(at) / 1000);
  const counted = `FROM nova.instances WHERE launched_at < FROM_UNIXTIME(${to})`;
  const hoursSince = async (column: string): Promise<number> => {
    const span = `LEAST(${to}, COALESCE(UNIX_TIMESTAMP(deleted_at), ${to})) - GREATEST(${from}, UNIX_TIMESTAMP(${column}))`;
    return Number((await site.sql(`SELECT SUM(vcpus * (${span})) / 3600 ${counted}`))[0]);
  };
  const [least, most] = [await hoursSince('launched_at'), await hoursSince('created_at')];
  ok(
    total.vcpuHours >= least - 0.01 && total.vcpuHours <= most + 0.01,
    `${total.vcpuHours} h, not ${least} to ${most}`,
  );
  deepStrictEqual(projects.map(({ id }) => id).toSorted(), await site.sql(`SELECT DISTINCT project_id ${counted}`));
}

async function checkDoctor(site: Site, stdout: string): Promise<void> {
  const { health, files } = JSON.parse(stdout) as { health: LiveReport; files: readonly { host: string }[] };
  deepStrictEqual([health.healthy, health.problems], [true, []]);
  const read = new Set(files.map(({ host }) => host));
  const known = await site.sql('SELECT host FROM nova.services WHERE deleted = 0');
  deepStrictEqual(
    known.filter((host) => !read.has(host) || !health.hosts.includes(host)),
    [],
  );
}

/** The first phase of a backup run, by itself: the fake hypervisor has no disks to copy. */
export async function timeBackupPlanning(site: Site, size: Size): Promise<void> {
  const program = `from pathlib import Path; import time; from job import Job; from records import Records; from settings import read_settings
settings = read_settings(Path("${CONFIG}")); records = Records(settings); records.sql("DELETE FROM records WHERE name LIKE %s", "subject/%")
began = time.time(); Job(settings, records, began).inventory(); print(time.time() - began)`;
  const said = await site.on('ctl1', `cd ${PROGRAMS} && python3 -B - <<'END'\n${program}\nEND`, 1800);
  const { stdout } = await site.hastack('backups status --json');
  const { subjects } = JSON.parse(stdout) as { subjects: readonly { kind: string; id: string }[] };
  const planned = subjects.filter(({ kind }) => kind === 'instance').map(({ id }) => id);
  deepStrictEqual(planned.toSorted(), await site.instances());
  site.note(`${size.name}.backups`, { seconds: Number(said.trim().split('\n').at(-1)) });
}

/** A course without instances. */
export async function timeCourse(site: Site, size: Size): Promise<void> {
  const at = ['cloud', 'courses', 'seminar'];
  const counts = async (): Promise<readonly number[]> =>
    Promise.all(
      ['project', 'local_user'].map(async (table) => {
        const rows = await site.sql(`SELECT name FROM keystone.${table} WHERE name LIKE 'seminar-%'`);
        return rows.length;
      }),
    );
  site.edit((spec) => spec.setIn(at, { students: size.students, until: '2099-07-31', users: { teacher: 'member' } }));
  const created = await site.hastack('apply --cloud --yes --new-term seminar', { memory: true });
  deepStrictEqual(await counts(), [size.students, size.students]);
  site.note(`${size.name}.course`, { seconds: created.seconds, peakMiB: created.peakMiB });
  site.edit((spec) => spec.deleteIn(at));
  const ended = await site.hastack('apply --cloud --yes', { memory: true });
  deepStrictEqual(await counts(), [0, 0]);
  site.note(`${size.name}.end`, { seconds: ended.seconds, peakMiB: ended.peakMiB });
}

/** Pauses as long as a failed `status` took: a twin that has just booted gets only the CPU time that is left. */
export async function healthy(site: Site): Promise<void> {
  await until('the cluster is healthy', 20, async () => {
    const { code, seconds } = await site.hastack('status', { codes: [0, 1] });
    if (code !== 0) await setTimeout(seconds * 1000);
    return code === 0;
  });
}
