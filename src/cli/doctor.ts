// hastack doctor: reads logs as they are found and says what went wrong, in which order, and what to do.
// Needs no root and changes nothing. Exit 1 when an incident is critical (--strict: a warning). Configuration that lies
// beside the logs is audited too, and shown where it has to do with what happened.
import type { AuditFinding } from '../audit/finding.ts';
import type { DoctorReport } from '../doctor/diagnose.ts';
import type { LiveReport } from '../doctor/live/problem.ts';
import type { Signature } from '../doctor/signature.ts';
import type { LogsOfHosts } from '../operations/diagnose/doctor-hosts.ts';
import { HastackError } from '../model/error.ts';
import type { Undecided } from '../model/finding.ts';
import type { LogFile } from '../sources/log-files.ts';
import type { Skipped, SourceFile } from '../sources/source-file.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { readingProgress } from './reading-progress.ts';
import { prepareRun } from './run-input.ts';
import { impliedSpec } from './spec-argument.ts';

const FORMATS = ['text', 'json', 'sarif', 'html'] as const;
type Format = (typeof FORMATS)[number];
const DEFAULT_HOURS = 24;

interface DoctorFlags {
  readonly format?: Format;
  readonly output?: string;
  readonly explain?: string;
  readonly zone?: string;
  readonly strict?: boolean;
  readonly schema?: boolean;
  readonly spec?: string;
  readonly hours?: number;
}

export const doctorCommand = command<DoctorFlags, string[]>({
  brief: 'Diagnose a running cluster, or the logs of any OpenStack, and say how to fix it',
  usage: '[--strict] [--format FORMAT] PATH… | [SPEC] [--hours N] [--lab]',
  description: [
    'Given a spec, or nothing for ./cluster.yaml, runs the live health checks and reports current faults with their fix.',
    'It then reads the journal and /var/log of the hosts over SSH; with central logs, also the copy of a host that is down.',
    'Given paths, reads log files, directories (a host’s /var/log, a directory per host) and archives (tar, zip), of any size.',
    'Also reads text pasted into a file: command output, a few log lines, or a whole mail.',
    'In 50 lines or fewer without an incident, known lines that are otherwise only counted as noise are explained.',
    'Understands the journal (binary, text, json, export), syslog, MariaDB, RabbitMQ, HAProxy, Keepalived, Corosync, Pacemaker, DRBD,',
    'OpenStack services, OVN, Ceph. Related events on several hosts form one incident, root cause first.',
    'An outage whose end the logs show is reported as over, and counts as a warning.',
    'Changes nothing, needs no root. Exits 1 when a live problem or an incident is critical (with --strict: also for',
    'warnings), 3 when no host could be reached.',
  ].join('\n'),
  examples: [
    { command: 'hastack doctor', does: 'what is broken now, then the incidents of the last day' },
    { command: 'hastack doctor /var/log', does: 'the logs of this host' },
    { command: 'hastack doctor dump/', does: 'a directory per host: one timeline across all of them' },
    { command: 'journalctl --since -2h | hastack doctor -', does: 'reads standard input' },
    { command: 'hastack doctor sosreport-ctl1.tar.xz', does: 'a support archive as it is' },
    { command: 'hastack doctor logs.tar.gz --format html --output incident.html', does: 'a report to share' },
    { command: 'hastack doctor --hours 2', does: 'only the last two hours of logs' },
    { command: 'hastack doctor --explain galera.non-primary', does: 'explains a log signature' },
  ],
  uses: ['lab', 'state', 'limit'],
  flags: {
    spec: text('SPEC', 'The same as SPEC in the place of PATH'),
    hours: {
      kind: 'parsed',
      parse: wholeHours,
      optional: true,
      placeholder: 'N',
      brief: 'With a spec: read the last N hours of logs; 24 unless given',
    },
    format: { kind: 'enum', values: FORMATS, optional: true, brief: 'Output format; text unless given' },
    output: text('FILE', 'Write to this file instead of standard output'),
    explain: text('SIGNATURE', 'Explain a signature and exit'),
    zone: text('OFFSET', 'Offset from UTC of times without a zone, as in +01:00; UTC unless given'),
    strict: toggle('Exit 1 for warnings too'),
    schema: toggle('Print the JSON Schema of --json and exit'),
  },
  positional: {
    kind: 'array',
    parameter: {
      parse: (word: string) => word,
      placeholder: 'PATH',
      brief: 'File, directory or tarball; or the spec of a cluster',
    },
  },
  run: diagnosePaths,
});

function text(placeholder: string, brief: string) {
  return { kind: 'parsed', parse: (word: string) => word, optional: true, placeholder, brief } as const;
}

async function diagnosePaths(call: Call<DoctorFlags>, ...paths: readonly string[]): Promise<number> {
  const { flags, world } = call;
  const { SIGNATURES: signatures } = await import('#knowledge/signatures');
  if (flags.schema === true) {
    const { DOCTOR_SCHEMA } = await import('../doctor/output/schema.ts');
    world.stdout.write(`${JSON.stringify(DOCTOR_SCHEMA, null, 2)}\n`);
    return 0;
  }
  if (flags.explain !== undefined) return explain(call, signatures, flags.explain);
  const source = await logsOf(call, paths);
  if ('entered' in source) return source.entered;
  const lead = await leadOf(call, source);
  // Reading the logs takes a while, and the operator can act on this already.
  if (flags.output === undefined) world.stdout.write(lead);
  const { report, configuration, others } = await reportOf(call, signatures, source);
  if (source.health === undefined && source.reached?.() === 0) return 3;
  if (source.health === undefined && report.files.length === 0) await refuseOtherTexts(paths, configuration, report);
  for (const path of paths.filter((each) => others.has(each) && report.files.length > 0))
    world.stderr.write(
      `not taken for a log: ${path}: its first lines have no times; to have it read as one, end its name in .log\n`,
    );
  const out = await rendered(call, report, { signatures, live: source.reached !== undefined });
  if (flags.output === undefined) world.stdout.write(out);
  else await world.files.write(flags.output, lead + out, { exclusive: false });
  const fails = [...(source.health?.problems ?? []), ...report.findings].some(
    ({ severity }) => severity === 'critical' || (flags.strict === true && severity === 'warning'),
  );
  return fails ? 1 : 0;
}

/** The start of the text report on a running cluster. */
async function leadOf({ flags }: Call<DoctorFlags>, { health }: Logs): Promise<string> {
  if (health === undefined || formatOf(flags) !== 'text') return '';
  const { liveText } = await import('../doctor/output/live.ts');
  return `${liveText(health, flags.verbose === true)}History, from the logs of the last ${flags.hours ?? DEFAULT_HOURS} h:\n\n`;
}

function formatOf(flags: Call<DoctorFlags>['flags']): Format {
  return flags.json === true ? 'json' : (flags.format ?? 'text');
}

/** No log was among them. Only a few lines that resemble known messages are still answered. */
async function refuseOtherTexts(
  paths: readonly string[],
  files: readonly SourceFile[],
  { similar, undecided }: DoctorReport,
) {
  const { Estate } = await import('../audit/estate.ts');
  const message = 'no log was recognised';
  const [unread] = undecided;
  if (unread !== undefined) throw misused(message, unread.missing);
  if (new Estate({ files }).files.length > 0) throw misused(message, `this is configuration: hastack audit ${paths.join(' ')}`); // prettier-ignore
  if (similar.length === 0) throw misused(message, '`hastack doctor --help` names what is');
}

type Skip = (skipped: Skipped) => void;

interface Logs {
  readonly health?: LiveReport;
  /** Why the live checks did not run. */
  readonly unchecked?: readonly Undecided[];
  readonly open: (skip: Skip) => AsyncIterable<LogFile>;
  /** Of how many hosts there were logs, once all was read. */
  readonly reached?: () => number;
  /** What is missing of the others, once all was read. */
  readonly unread?: readonly Undecided[];
}

/** Where the logs come from; or the exit status of the same command inside the lab. */
async function logsOf(call: Call<DoctorFlags>, paths: readonly string[]): Promise<Logs | { readonly entered: number }> {
  const { flags, world } = call;
  // Nobody logs in YAML: such a path is a spec.
  const spec = flags.spec ?? paths.find((path) => /\.ya?ml$/i.test(path));
  if (spec !== undefined) {
    const others = paths.length > (flags.spec === undefined ? 1 : 0);
    if (others) throw misused('a spec takes the place of PATH', 'leave one of them out');
    return hostLogsOf(call, spec);
  }
  const needsCluster = flags.hours !== undefined || flags.lab === true || flags.limit !== undefined;
  const implied = await impliedSpec(world.files, paths, needsCluster);
  if (implied !== undefined) return hostLogsOf(call, implied);
  if (needsCluster) throw misused('--hours, --lab and --limit need a spec', 'leave out PATH, or these flags');
  if (paths.length === 0)
    throw misused('PATH is missing, and there is no cluster.yaml', 'name a spec, log files, directories or tarballs');
  const { logFiles } = await import('../sources/log-files.ts');
  const input = { open: world.inputBytes, now: world.clock.now() };
  return { open: (skip) => logFiles(paths, { cwd: world.cwd, skip, input }) };
}

async function hostLogsOf(call: Call<DoctorFlags>, spec: string): Promise<Logs | { readonly entered: number }> {
  const prepared = await prepareRun(call, { spec, command: 'doctor', emit: () => undefined, withoutFiles: true });
  if ('entered' in prepared) return prepared;
  const { doctorHostsFlow } = await import('../operations/diagnose/doctor-hosts.ts');
  const { liveHealth } = await import('./doctor-live.ts');
  const { input } = prepared;
  const health = await liveHealth(call, input, spec);
  const unread: Undecided[] = [];
  let reached = input.limit?.length ?? input.cluster.hosts.length;
  const unreachable: LogsOfHosts['unreachable'] = (host, error, copy) => {
    if (copy === undefined) {
      reached -= 1;
      unread.push({ rule: 'doctor.input', missing: `the logs of ${host}, which could not be read` });
      call.world.stderr.write(`not read: ${host}: ${error.message}\n  hint: ${error.hint}\n`);
      return;
    }
    const ends = new Date(copy.ends).toISOString();
    unread.push({ rule: 'doctor.input', missing: `the logs of ${host} after ${ends}, where its copy ends` });
    call.world.stderr.write(`${host}: read from the copy on ${copy.receiver}: ${error.message}\n`);
  };
  const hours = call.flags.hours ?? DEFAULT_HOURS;
  return {
    ...('missing' in health ? { unchecked: [health] } : { health }),
    open: (skip) => doctorHostsFlow(input, { hours, skip, unreachable }),
    reached: () => reached,
    unread,
  };
}

function wholeHours(word: string): number {
  if (!/^[1-9]\d{0,4}$/.test(word)) throw new Error('must be a whole number of hours');
  return Number(word);
}

function misused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}

interface Reading {
  readonly report: DoctorReport;
  readonly configuration: readonly SourceFile[];
  /** Texts that were not taken for logs. */
  readonly others: ReadonlySet<string>;
}

async function reportOf(call: Call<DoctorFlags>, signatures: readonly Signature[], source: Logs): Promise<Reading> {
  const { flags, world } = call;
  const [{ hostsOf }, { Matcher }, { diagnose }, { LogIntake }] = await Promise.all([
    import('../sources/hosts-of.ts'),
    import('../doctor/matcher.ts'),
    import('../doctor/diagnose.ts'),
    import('../doctor/intake.ts'),
  ]);
  const undecided: Undecided[] = [];
  const others = new Set<string>();
  const progress = readingProgress(world);
  const skip = ({ path, why }: Skipped) => {
    progress.erase();
    others.delete(path);
    if (/journalctl|unpack it first|not installed/.test(why))
      undecided.push({ rule: 'doctor.input', missing: `${path}: ${why}` });
    else if (flags.verbose === true || why !== 'binary') world.stderr.write(`not read: ${path}: ${why}\n`);
  };
  const intake = new LogIntake({ matcher: new Matcher(signatures), zoneMinutes: await zoneOf(flags.zone) });
  for await (const file of source.open(skip)) {
    others.add(file.path);
    const reading = intake.begin(file);
    for await (const block of file.blocks) {
      reading.feed(block);
      progress.read(file.path, block.length);
    }
    reading.end();
    progress.erase();
  }
  const { stories, locations, configuration, similar } = intake.end();
  const hosts = hostsOf([...locations.values()]);
  const hostByPath = new Map([...locations.keys()].map((path, index) => [path, hosts[index]]));
  const report = diagnose({
    stories,
    hostOf: (path) => hostByPath.get(path),
    undecided: [...(source.unchecked ?? []), ...(source.unread ?? []), ...undecided],
    similar,
    configuration: await auditOf(configuration),
  });
  for (const { path } of stories) others.delete(path);
  return { report: { ...report, ...(source.health && { health: source.health }) }, configuration, others };
}

async function auditOf(files: readonly SourceFile[]): Promise<readonly AuditFinding[]> {
  if (files.length === 0) return [];
  const [{ RULE_FAMILIES }, { Estate }, { audit }] = await Promise.all([
    import('../audit/rules/registry.gen.ts'),
    import('../audit/estate.ts'),
    import('../audit/run.ts'),
  ]);
  return audit(new Estate({ files }), RULE_FAMILIES.flat()).findings;
}

async function zoneOf(zone: string | undefined): Promise<number> {
  const { zoneMinutes } = await import('../doctor/times.ts');
  const minutes = zone === undefined ? 0 : zoneMinutes(zone);
  if (minutes === undefined) {
    throw new HastackError({ code: 'usage', message: `--zone ${zone} is no offset`, hint: 'write it as in +01:00' });
  }
  return minutes;
}

async function rendered(
  call: Call<DoctorFlags>,
  report: DoctorReport,
  { signatures, live }: { readonly signatures: readonly Signature[]; readonly live: boolean },
): Promise<string> {
  const { flags, world } = call;
  const format = formatOf(flags);
  // Hosts say what theirs is.
  const zone = live ? {} : { zone: flags.zone ?? 'UTC' };
  if (format === 'text') {
    const { doctorText } = await import('../doctor/output/terminal.ts');
    return doctorText(report, {
      color: call.color && flags.output === undefined,
      verbose: flags.verbose ?? false,
      ...zone,
    });
  }
  if (format === 'html') {
    const { htmlText } = await import('../doctor/output/page.ts');
    return htmlText(report, zone);
  }
  const { jsonText, sarifText } = await import('../doctor/output/documents.ts');
  return format === 'json' ? jsonText(report) : sarifText(report, signatures, await world.version());
}

async function explain(
  { flags, world }: Call<DoctorFlags>,
  signatures: readonly Signature[],
  id: string,
): Promise<number> {
  const signature = signatures.find((each) => each.id === id.toLowerCase());
  if (signature === undefined) {
    const { nearest } = await import('../lib/nearest.ts');
    const ids = signatures.map((each) => each.id);
    const meant = nearest(id, ids);
    throw new HastackError({
      code: 'usage',
      message: `there is no signature ${id}`,
      hint: meant === undefined ? `signatures are ${ids.join(', ')}` : `did you mean ${meant}?`,
    });
  }
  const { signaturePage } = await import('../doctor/signature-page.ts');
  const { pattern, programs: _, ...data } = signature;
  const json = () => `${JSON.stringify({ ...data, pattern: pattern.source }, null, 2)}\n`;
  world.stdout.write(flags.json === true ? json() : signaturePage(signature));
  return 0;
}
