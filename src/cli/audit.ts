// hastack audit: reads configuration files as they are found and says what will fail, where, and what to write.
// Needs no root and changes nothing; --fix prints a patch. Exit 1 when a finding is critical (--strict: a warning).
// --spec takes what hastack would write for a spec, with --hosts the files on its hosts.
import type { Estate as AuditEstate } from '../audit/estate.ts';
import type { AuditReport } from '../audit/run.ts';
import type { Rule } from '../audit/rule.ts';
import type { KnownMessage } from '../doctor/messages.ts';
import { HastackError } from '../model/error.ts';
import type { Finding, Undecided } from '../model/finding.ts';
import type { SourceFile, SourceTree } from '../sources/source-file.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { prepareRun } from './run-input.ts';
import { impliedSpec } from './spec-argument.ts';

const FORMATS = ['text', 'json', 'sarif', 'junit', 'html'] as const;
type Format = (typeof FORMATS)[number];

interface AuditFlags {
  readonly format?: Format;
  readonly output?: string;
  readonly baseline?: string;
  readonly writeBaseline?: string;
  readonly assume?: readonly string[];
  readonly explain?: string;
  readonly strict?: boolean;
  readonly fix?: boolean;
  readonly spec?: string;
  readonly hosts?: boolean;
}

export const auditCommand = command<AuditFlags, string[]>({
  brief: 'Find high-availability faults in the configuration of any OpenStack',
  usage: '[--strict] [--format FORMAT] PATH… | [--spec SPEC] [--hosts [--lab]]',
  description: [
    'Reads files, directories (a host’s /etc, a directory per host, Kolla or OpenStack-Ansible output) and archives.',
    'Reports faults of high availability in one file, between files and between hosts. Changes nothing, needs no root.',
    'Without a path, audits the files that hastack would write for the spec; with --hosts, those on its hosts now.',
    'Exits 1 when a finding is critical (with --strict: also for warnings), 3 when no host could be reached.',
  ].join('\n'),
  examples: [
    { command: 'hastack audit /etc', does: 'audits this host' },
    { command: 'hastack audit dump/', does: 'a directory per host: also what differs between them' },
    { command: 'ssh ctl1 sudo tar -c /etc | hastack audit -', does: 'another host, from standard input' },
    { command: 'hastack audit question.txt', does: 'a pasted mail: each file and message in it' },
    { command: 'hastack audit site.tar.gz --format sarif --output audit.sarif', does: 'for code scanning' },
    { command: 'hastack audit dump/ --assume rabbitmq=4.0 --fix', does: 'prints a patch for what is safe to fix' },
    { command: 'hastack audit', does: 'the files that ./cluster.yaml would deploy' },
    { command: 'hastack audit --hosts', does: 'the files on the hosts, read over SSH' },
    { command: 'hastack audit --explain HA02', does: 'explains a rule' },
  ],
  uses: ['lab', 'state', 'limit'],
  flags: {
    spec: text('SPEC', 'The spec to audit (default: cluster.yaml, if no PATH is given)'),
    hosts: toggle('Audit the files on the hosts of the spec, over SSH'),
    format: { kind: 'enum', values: FORMATS, optional: true, brief: 'Output format; text unless given' },
    output: text('FILE', 'Write to this file instead of standard output'),
    baseline: text('FILE', 'Suppress the findings listed in this file'),
    writeBaseline: text('FILE', 'Write what is found now as a baseline'),
    assume: {
      ...text('PRODUCT=VERSION', 'A version that the files do not reveal, as in rabbitmq=4.0'),
      variadic: true,
    },
    explain: text('RULE', 'Explain a rule and exit'),
    strict: toggle('Exit 1 for warnings too'),
    fix: toggle('Print a patch for what is safe to fix; writes nothing'),
  },
  positional: {
    kind: 'array',
    parameter: { parse: (word: string) => word, placeholder: 'PATH', brief: 'File, directory or tarball' },
  },
  run: auditPaths,
});

function text(placeholder: string, brief: string) {
  return { kind: 'parsed', parse: (word: string) => word, optional: true, placeholder, brief } as const;
}

async function auditPaths(call: Call<AuditFlags>, ...paths: readonly string[]): Promise<number> {
  const { flags, world } = call;
  const { RULE_FAMILIES } = await import('../audit/rules/registry.gen.ts');
  const rules: readonly Rule[] = RULE_FAMILIES.flat();
  if (flags.explain !== undefined) return explain(call, rules, flags.explain);
  const [{ Estate }, { audit }] = await Promise.all([import('../audit/estate.ts'), import('../audit/run.ts')]);
  const input = await inputOf(call, paths);
  if ('status' in input) return input.status;
  const { tree, inherent, unread = [] } = input;
  const assumed = { ...input.assumed, ...Object.fromEntries((flags.assume ?? []).map(assumption)) };
  const estate = new Estate({ files: tree.files, links: tree.links, assumed });
  const baseline = flags.baseline === undefined ? undefined : await readBaseline(call, flags.baseline);
  const report = audit(estate, rules, { ...(baseline === undefined ? {} : { baseline }), inherent });
  const messages = await knownMessages(call, estate.files.length === 0 ? [] : estate.beside);
  tellLeftOut(call, paths, { tree, estate, messages });
  // Green for nothing would hide a wrong path in CI.
  if (estate.files.length === 0) throw nothingRecognised(paths);
  const undecided = [...unread, ...report.undecided];
  await print(call, { ...report, undecided }, { rules, files: estate.files.length, messages });
  if (flags.writeBaseline !== undefined) {
    const known = report.findings.map(({ rule, at, fingerprint }) => ({ rule, file: at.file, fingerprint }));
    await world.files.write(flags.writeBaseline, `${JSON.stringify({ version: 1, known }, null, 2)}\n`, {
      exclusive: false,
    });
  }
  return report.findings.some((finding) => fails(finding, flags.strict ?? false)) ? 1 : 0;
}

interface Taken {
  readonly tree: SourceTree;
  readonly estate: AuditEstate;
  readonly messages: readonly KnownMessage[];
}

/** Always of a file that was named. */
function tellLeftOut(
  { flags, world }: Call<AuditFlags>,
  paths: readonly string[],
  { tree, estate, messages }: Taken,
): void {
  for (const { path, why } of tree.skipped) {
    if (flags.verbose === true || why !== 'binary') world.stderr.write(`not read: ${path}: ${why}\n`);
  }
  const judged = [estate, ...estate.versions].flatMap(({ files }) => files.map(({ path, within = path }) => within));
  const known = new Set([...judged, ...estate.unused.map(({ path }) => path), ...messages.map(({ at }) => at.file)]);
  const named = new Set(paths);
  const foreign = tree.files.filter(({ path }) => judged.length > 0 && named.has(path) && !known.has(path));
  for (const { path } of foreign)
    world.stderr.write(`not judged: ${path}: it is no configuration that hastack knows\n`);
  for (const { path, why } of estate.unused) {
    if (flags.verbose === true || named.has(path)) world.stderr.write(`not judged: ${path}: ${why}\n`);
  }
}

/** What a program said often tells more than its file. The signatures take time to load: only for such texts. */
async function knownMessages(
  { world }: Call<AuditFlags>,
  texts: readonly SourceFile[],
): Promise<readonly KnownMessage[]> {
  if (texts.length === 0) return [];
  const [{ SIGNATURES }, { messagesIn }] = await Promise.all([
    import('#knowledge/signatures'),
    import('../doctor/messages.ts'),
  ]);
  return messagesIn(texts, SIGNATURES, world.clock.now());
}

function nothingRecognised(paths: readonly string[]): HastackError {
  const spec = paths.find((path) => /\.ya?ml$/i.test(path));
  return misused(
    'no file was recognised',
    spec === undefined
      ? `logs, and what commands print: hastack doctor ${paths.join(' ')}`
      : `for the spec of a cluster: hastack audit --spec ${spec} [--hosts]`,
  );
}

interface AuditInput {
  readonly tree: SourceTree;
  /** Versions that are known beside the files. */
  readonly assumed: Readonly<Record<string, string>>;
  /** Rules whose findings the preset explains. */
  readonly inherent: Readonly<Record<string, string>>;
  /** Hosts that did not answer. */
  readonly unread?: readonly Undecided[];
}

/** What is audited; or the exit status, when that is already decided. */
async function inputOf(
  call: Call<AuditFlags>,
  paths: readonly string[],
): Promise<AuditInput | { readonly status: number }> {
  const { flags, world } = call;
  const needsCluster = flags.hosts === true || flags.lab === true || flags.limit !== undefined;
  const spec = flags.spec ?? (await impliedSpec(world.files, paths, needsCluster));
  if (spec !== undefined) {
    if (paths.length > 0) throw misused('--spec takes the place of PATH', 'leave one of them out');
    return flags.hosts === true ? hostsInput(call, spec) : renderedInput(call, spec);
  }
  if (needsCluster) throw misused('--hosts, --lab and --limit need a spec', 'leave out PATH, or these flags');
  if (paths.length === 0)
    throw misused(
      'PATH is missing, and there is no cluster.yaml',
      'name files, directories or tarballs, or use --spec',
    );
  const { readPaths } = await import('../sources/read-paths.ts');
  const input = { open: world.inputBytes, now: world.clock.now() };
  return { tree: await readPaths(paths, world.cwd, input), assumed: {}, inherent: {} };
}

async function renderedInput({ flags, world }: Call<AuditFlags>, spec: string): Promise<AuditInput> {
  if (flags.lab === true || flags.limit !== undefined)
    throw misused('--lab and --limit have no effect without --hosts', 'add --hosts');
  const [{ loadSpec }, { requireCoherent }, { renderedFiles, DEBIAN_VERSIONS }] = await Promise.all([
    import('../spec/load.ts'),
    import('../spec/check.ts'),
    import('../operations/check/rendered-files.ts'),
  ]);
  const loaded = await loadSpec(spec);
  const { files, leftOut } = renderedFiles(requireCoherent(loaded));
  if (leftOut > 0)
    world.stderr.write(`${leftOut} hosts are left out: they are written like others but for names and addresses\n`);
  return {
    tree: { files, links: [], skipped: [] },
    assumed: DEBIAN_VERSIONS,
    inherent: loaded.inherent,
  };
}

async function hostsInput(call: Call<AuditFlags>, spec: string): Promise<AuditInput | { readonly status: number }> {
  const prepared = await prepareRun(call, { spec, command: 'audit', emit: () => undefined, withoutFiles: true });
  if ('entered' in prepared) return { status: prepared.entered };
  const { auditHostsFlow } = await import('../operations/diagnose/audit-hosts.ts');
  const { tree, reached, unreachable } = await auditHostsFlow(prepared.input);
  for (const [host, { message, hint }] of unreachable)
    call.world.stderr.write(`not read: ${host}: ${message}\n  hint: ${hint}\n`);
  if (reached.length === 0) return { status: 3 };
  const { loadSpec } = await import('../spec/load.ts');
  const unread = [...unreachable].map(([host]) => ({
    rule: 'audit.input',
    missing: `the files of ${host}, which could not be read`,
  }));
  return { tree, unread, assumed: {}, inherent: (await loadSpec(spec)).inherent };
}

function misused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}

interface PrintOptions {
  readonly rules: readonly Rule[];
  readonly files: number;
  readonly messages: readonly KnownMessage[];
}

async function print(call: Call<AuditFlags>, report: AuditReport, options: PrintOptions): Promise<void> {
  const { flags, world } = call;
  const out = await rendered(call, report, options);
  if (flags.output === undefined) world.stdout.write(out);
  else await world.files.write(flags.output, out, { exclusive: false });
}

async function rendered(call: Call<AuditFlags>, report: AuditReport, options: PrintOptions): Promise<string> {
  const { flags, world } = call;
  const { files, messages } = options;
  const format = flags.json === true ? 'json' : (flags.format ?? 'text');
  if (flags.fix === true && format === 'text') {
    const { applyPatch, patchText } = await import('../audit/patches.ts');
    world.stderr.write(`${applyPatch(report.findings)}\n`);
    return patchText(report.findings);
  }
  if (format === 'json') {
    const { findings, undecided, setAside } = report;
    return `${JSON.stringify({ findings, undecided, setAside, files, messages }, null, 2)}\n`;
  }
  if (format === 'text') {
    const { auditText } = await import('../audit/output/terminal.ts');
    const color = call.color && flags.output === undefined;
    return auditText(report, { color, files, messages, verbose: flags.verbose ?? false });
  }
  const { sarifText, junitText, htmlText } = await import('../audit/output/documents.ts');
  if (format === 'sarif') return sarifText(report, options.rules, await world.version());
  return format === 'junit' ? junitText(report) : htmlText(report, messages);
}

async function explain({ flags, world }: Call<AuditFlags>, rules: readonly Rule[], id: string): Promise<number> {
  const rule = rules.find((each) => each.id === id.toUpperCase());
  if (rule === undefined) {
    throw new HastackError({
      code: 'usage',
      message: `there is no rule ${id}`,
      hint: `rules are ${rangesOf(rules.map((each) => each.id)).join(', ')}`,
    });
  }
  const [{ rulePage }, { severityOf }] = await Promise.all([
    import('../audit/rule-page.ts'),
    import('../audit/rule.ts'),
  ]);
  const { evaluate: _, ...data } = rule;
  world.stdout.write(
    flags.json === true ? `${JSON.stringify({ ...data, severity: severityOf(rule) }, null, 2)}\n` : rulePage(rule),
  );
  return 0;
}

/** `DB01 to DB23` for each family. */
function rangesOf(ids: readonly string[]): readonly string[] {
  const sorted = ids.toSorted();
  return [...new Set(sorted.map((id) => id.slice(0, 2)))].map((family) => {
    const own = sorted.filter((id) => id.startsWith(family));
    return `${own[0] ?? ''} to ${own.at(-1) ?? ''}`;
  });
}

function assumption(word: string): readonly [string, string] {
  const match = /^(?:(rabbitmq|keepalived|haproxy|mariadb|pacemaker)=(\d+(?:\.\d+)*)|(openstack)=([\w.]+))$/.exec(word);
  const [, product = match?.[3], version = match?.[4]] = match ?? [];
  if (product === undefined || version === undefined) {
    throw new HastackError({
      code: 'usage',
      message: `--assume \`${word}\` is no product and version`,
      hint: 'write it as in --assume rabbitmq=4.0; products: rabbitmq, keepalived, haproxy, mariadb, pacemaker, openstack',
    });
  }
  return [product, version];
}

async function readBaseline({ world }: Call<AuditFlags>, path: string): Promise<ReadonlySet<string>> {
  const content = await world.files.read(path);
  try {
    const { known } = JSON.parse(content) as { readonly known: readonly { readonly fingerprint: string }[] };
    return new Set(known.map(({ fingerprint }) => fingerprint));
  } catch (cause) {
    const hint = 'write one with --write-baseline';
    throw new HastackError({ code: 'usage', message: `${path} is no baseline`, hint, at: { file: path }, cause });
  }
}

function fails(finding: Finding, strict: boolean): boolean {
  return finding.severity === 'critical' || (strict && finding.severity === 'warning');
}
