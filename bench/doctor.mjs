// How fast `hastack doctor` reads, as a ratio to `grep -cF` with the texts that it looks for first, over the same file,
// and how much memory it takes. The log is made of lines that services write, a few of them errors that the doctor
// knows. Needs a build (npm run build); a quiet machine for figures to keep.
//   node bench/doctor.mjs [--mebibytes 2048] [--runs 3] [--events 1000]     events: one known error in so many lines
// Writes bench/results/doctor.jsonl. Exit 1: more memory than 200 MiB.
import { spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { refuseIdlePriority } from './lib/machine.mjs';
import { median, series } from './lib/results.mjs';

const { SIGNATURES } = await import('#knowledge/signatures');
const MAIN = fileURLToPath(new URL('../dist/main.js', import.meta.url));
const MOST_MIB = 200;
const SAMPLE_MS = 20;
/** In the log of an outage one line in so many is an error. */
const OUTAGE = 7;

const { values } = parseArgs({
  options: {
    mebibytes: { type: 'string', default: '2048' },
    runs: { type: 'string', default: '3' },
    events: { type: 'string', default: '1000' },
  },
});

/** What a quiet day looks like. */
const QUIET = [
  (at) => `${stamp(at)} 1234 INFO nova.compute.resource_tracker [req-${at.toString(16)} - - - - -] Final resource view: name=cmp1 phys_ram=257669MB used_ram=${at % 9000}MB`,
  (at) => `${stamp(at)} 77 INFO nova.osapi_compute.wsgi.server [req-${at.toString(16)} u p - default default] 10.0.0.11 "GET /v2.1/servers/detail HTTP/1.1" status: 200 len: ${at % 70_000} time: 0.${at % 999}`,
  (at) => `${stamp(at)} 91 INFO neutron.wsgi [None req-${at.toString(16)} admin admin] 10.0.0.12,10.0.0.10 "GET /v2.0/ports?device_id=${at} HTTP/1.1" status: 200  len: 1090 time: 0.1234`,
  (at) => `${stamp(at)} 12 DEBUG oslo_service.periodic_task [-] Running periodic task ComputeManager._poll_rebooting_instances run_periodic_tasks ${at}`,
  (at) => `${stamp(at)} 55 WARNING keystone.server.flask.application [None req-${at.toString(16)}] Truncating password to algorithm specific maximum length 72 characters.`,
]; // prettier-ignore
/** And what breaks it, as the services write it. */
const EVENTS = [
  (at) => `${stamp(at)} 1234 ERROR oslo.messaging._drivers.impl_rabbit [-] Connection failed: [Errno 111] ECONNREFUSED (retrying in 2.0 seconds): ConnectionRefusedError: [Errno 111] ECONNREFUSED`,
  (at) => `${stamp(at)} 77 ERROR oslo_db.sqlalchemy.engines [-] Database connection was found disconnected; reconnecting: oslo_db.exception.DBConnectionError: (pymysql.err.OperationalError) (2013, 'Lost connection to MySQL server during query')`,
  (at) => `${stamp(at)} 91 ERROR nova.scheduler.manager [None req-${at.toString(16)}] Failed to schedule: nova.exception.NoValidHost: No valid host was found. There are not enough hosts available.`,
]; // prettier-ignore

function stamp(at) {
  return new Date(Date.UTC(2026, 10, 21) + at * 20).toISOString().replace('T', ' ').replace('Z', '');
}

/** Bytes written. */
function writeLog(file, bytes, every) {
  const out = openSync(file, 'w');
  let written = 0;
  for (let at = 0; written < bytes;) {
    const lines = [];
    for (let count = 0; count < 5000; count += 1, at += 1)
      lines.push(at % every === every - 1 ? EVENTS[at % EVENTS.length](at) : QUIET[at % QUIET.length](at));
    written += writeSync(out, `${lines.join('\n')}\n`);
  }
  closeSync(out);
  return written;
}

/** The texts of which every matching line holds one: what a person would search for first. */
function hintFile(folder) {
  const file = join(folder, 'hints');
  writeFileSync(file, `${[...new Set(SIGNATURES.flatMap(({ hints }) => hints))].join('\n')}\n`);
  return file;
}

/** {seconds, cpuSeconds, peakMiB, stdout}: wall clock, processor time of all threads, the largest resident size. */
function run(argv) {
  return new Promise((resolve, reject) => {
    const started = performance.now();
    const child = spawn(argv[0], argv.slice(1), {
      stdio: ['ignore', 'pipe', 'inherit'],
      env: { ...process.env, LC_ALL: 'C.UTF-8' },
    });
    let stdout = '';
    let peakKiB = 0;
    let ticks = 0;
    child.stdout.setEncoding('utf8').on('data', (text) => (stdout += text));
    const timer = setInterval(() => {
      try {
        const text = readFileSync(`/proc/${child.pid}/status`, 'utf8');
        peakKiB = Math.max(peakKiB, Number(/^VmHWM:\s+(\d+)/m.exec(text)?.[1] ?? 0));
        const fields = readFileSync(`/proc/${child.pid}/stat`, 'utf8')
          .replace(/^.*\) /, '')
          .split(' ');
        // utime and stime, fields 14 and 15 of proc_pid_stat(5), in hundredths of a second.
        ticks = Math.max(ticks, Number(fields[11]) + Number(fields[12]));
      } catch {
        // It has just ended.
      }
    }, SAMPLE_MS);
    child.once('error', reject);
    child.once('close', (code) => {
      clearInterval(timer);
      if (code !== 0 && code !== 1) reject(new Error(`${argv[0]} ended with status ${code}`));
      else {
        const seconds = (performance.now() - started) / 1000;
        resolve({ seconds, cpuSeconds: ticks / 100, peakMiB: peakKiB / 1024, stdout });
      }
    });
  });
}

refuseIdlePriority();
const folder = mkdtempSync(join(tmpdir(), 'hastack-doctor-'));
try {
  const log = join(folder, 'nova-compute.log');
  const events = Number(values.events);
  const bytes = writeLog(log, Number(values.mebibytes) * 2 ** 20, events);
  const outage = join(folder, 'outage.log');
  const outageBytes = writeLog(outage, bytes / 4, OUTAGE);
  const patterns = SIGNATURES.length;
  const record = series('doctor', { bytes, patterns, oneEventIn: events, outage: OUTAGE });
  const sides = {
    hints: { argv: ['grep', '-cFf', hintFile(folder), log], mebibytes: bytes / 2 ** 20 },
    doctor: { argv: [process.execPath, MAIN, 'doctor', log, '--json'], mebibytes: bytes / 2 ** 20 },
    outage: { argv: [process.execPath, MAIN, 'doctor', outage, '--json'], mebibytes: outageBytes / 2 ** 20 },
  };
  const runs = { hints: [], doctor: [], outage: [] };
  for (let round = 1; round <= Number(values.runs); round += 1) {
    for (const [side, { argv, mebibytes }] of Object.entries(sides)) {
      const { stdout, ...cost } = await run(argv);
      const line = { ...cost, mebibytes, perSecond: mebibytes / cost.cpuSeconds };
      runs[side].push(line);
      record({ kind: 'run', side, round, ...line });
      const said = side !== 'hints' ? `${JSON.parse(stdout).findings.length} findings` : `${stdout.trim()} lines`;
      console.log(
        `${round} ${side}: ${cost.seconds.toFixed(1)} s, ${cost.cpuSeconds.toFixed(1)} s of processor time, ${line.perSecond.toFixed(1)} MiB/s, ${cost.peakMiB.toFixed(0)} MiB, ${said}`,
      );
    }
  }
  // By processor time: others may use the machine.
  const speed = (side) => median(runs[side].map(({ perSecond }) => perSecond));
  const ratio = { hints: speed('hints') / speed('doctor') };
  const peakMiB = Math.max(...[...runs.doctor, ...runs.outage].map((each) => each.peakMiB));
  record({ kind: 'summary', ratio, peakMiB, passed: peakMiB <= MOST_MIB });
  console.log(
    `${(bytes / 2 ** 20).toFixed(0)} MiB, ${patterns} signatures: doctor takes ${ratio.hints.toFixed(1)} times the time of grep -cF with their hints; ${peakMiB.toFixed(0)} MiB of memory (at most ${MOST_MIB})`,
  );
  process.exitCode = peakMiB <= MOST_MIB ? 0 : 1;
} finally {
  rmSync(folder, { recursive: true, force: true });
}
