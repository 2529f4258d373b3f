// hastack check: everything that can be said about a spec without touching a host; with --hosts also what the servers
// themselves show before anything is installed on them.
// Exit 1 when a finding is critical (with --strict: a warning).
import type { HostReport } from '../operations/check/flow.ts';
import { HastackError } from '../model/error.ts';
import type { Finding } from '../model/finding.ts';
import { courseDay } from '../spec/cloud/courses.ts';
import type { LoadedSpec } from '../spec/load.ts';
import { PROMISE_BROKEN, loadChecked } from './checked-spec.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { asTyped } from './as-typed.ts';
import { prepareRun } from './run-input.ts';
import { specArgument } from './spec-argument.ts';
import { specFileFindings } from './spec-files.ts';
import { labDirectory, stateDirectory } from './state-directory.ts';

interface CheckFlags {
  readonly hosts?: boolean;
  readonly explain?: boolean;
  readonly strict?: boolean;
}

export const checkCommand = command<CheckFlags, [string]>({
  brief: 'Validate a spec, and optionally its hosts',
  usage: '[--hosts [--lab]] [--explain] [--strict] [SPEC]',
  description: [
    'Reads a spec and reports every problem with line, column, effect and fix. Contacts no host, needs no root.',
    '--hosts also logs in to the servers and checks Debian version, disk, memory, interfaces, link speed, MTU between all',
    'hosts, VIPs and router ids in use, DNS, clocks, package sources, ports taken, virtualisation, BMCs. It changes nothing.',
    'Exits 1 when a finding is critical (with --strict: also for warnings), 2 when the file cannot be read, 3 when no',
    'host could be reached.',
  ].join('\n'),
  examples: [
    { command: 'hastack check', does: 'checks ./cluster.yaml' },
    { command: 'hastack check site.yaml --explain', does: 'also lists every default that was filled in' },
    { command: 'hastack check --hosts', does: 'checks the servers before they are deployed' },
    { command: 'hastack check --strict --json', does: 'for CI: warnings fail too, findings as JSON' },
  ],
  uses: ['lab', 'state'],
  flags: {
    hosts: toggle('Also run preflight checks on the hosts'),
    explain: toggle('List every default that was filled in, and why'),
    strict: toggle('Exit 1 for warnings too'),
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: checkSpecFile,
});

async function checkSpecFile(call: Call<CheckFlags>, path: string): Promise<number> {
  if (call.flags.lab && !call.flags.hosts) {
    throw new HastackError({
      code: 'usage',
      message: '--lab has no effect here',
      hint: 'check twins with `hastack check --hosts --lab`',
    });
  }
  const loaded = await withDeploymentFindings(await loadChecked(path, courseDay(call.world.clock.now())), call);
  // What is wrong in the file comes first: hosts are looked at when it says what to look for.
  const looked = call.flags.hosts && isSound(loaded) ? await lookAtHosts(call, loaded) : undefined;
  if (looked !== undefined && 'entered' in looked) return looked.entered;
  const findings = [...loaded.findings, ...(looked?.findings ?? [])];
  const undecided = [...loaded.undecided, ...(looked?.undecided ?? [])];
  await show(call, { ...loaded, findings, undecided });
  if (looked?.reached.length === 0) return 3;
  return findings.some((finding) => fails(finding, call.flags.strict ?? false)) ? 1 : 0;
}

/** Not part of loadChecked: `plan` and `apply` read and render the files anyway, and stop at the same critical faults. */
async function withDeploymentFindings(loaded: LoadedSpec, { world, flags }: Call<CheckFlags>): Promise<LoadedSpec> {
  const { cluster, cloudFiles, config } = loaded;
  if (cluster === undefined) return loaded;
  const { hostFeatureFindings } = await import('../spec/host-features.ts');
  const { ringFindings } = await import('./ring-findings.ts');
  const { absentFileFindings } = await import('./absent-files.ts');
  const { backupFindings } = await import('./backup-findings.ts');
  const state = { spec: loaded.file, cluster: cluster.name, state: flags.state };
  const findings = [
    ...loaded.findings,
    ...ringFindings(loaded, flags.lab ? labDirectory(state) : stateDirectory(state)),
    ...(await specFileFindings(loaded, world)),
    ...(await absentFileFindings(loaded)),
    ...backupFindings(loaded, stateDirectory(state), world.clock.now()),
    ...hostFeatureFindings(cloudFiles, cluster, config),
  ];
  if (config.length === 0) return { ...loaded, findings };
  if (!isSound(loaded)) {
    const skipped = { rule: 'spec.config-*', missing: 'a spec without critical findings' };
    return { ...loaded, findings, undecided: [...loaded.undecided, skipped] };
  }
  const { overrideFindings } = await import('../operations/check/overrides/findings.ts');
  return { ...loaded, findings: [...findings, ...overrideFindings(cluster, loaded)] };
}

function isSound({ findings }: LoadedSpec): boolean {
  return findings.every(({ severity, rule }) => severity !== 'critical' || rule === PROMISE_BROKEN);
}

async function lookAtHosts(
  call: Call<CheckFlags>,
  { file, text }: LoadedSpec,
): Promise<HostReport | { readonly entered: number }> {
  const prepared = await prepareRun(call, { spec: file, command: 'check', emit: () => undefined });
  if ('entered' in prepared) return prepared;
  const [{ checkHostsFlow }, { parseSpec }] = await Promise.all([
    import('../operations/check/flow.ts'),
    import('../spec/parse.ts'),
  ]);
  const { locate } = parseSpec(text, file);
  return checkHostsFlow(prepared.input, (at) => locate.key(at));
}

async function show(call: Call<CheckFlags>, report: LoadedSpec): Promise<void> {
  const { flags, world } = call;
  const { cluster, defaults, file, findings, undecided } = report;
  if (flags.json) {
    const document = { findings, undecided, ...(flags.explain ? { defaults } : {}) };
    world.stdout.write(`${JSON.stringify(document, null, 2)}\n`);
    return;
  }
  const { findingsText, defaultsText } = await import('./findings-text.ts');
  if (flags.explain && cluster !== undefined) world.stdout.write(defaultsText(defaults));
  const typed = findings.map((each) => ({ ...each, remediation: asTyped(each.remediation, world.env) }));
  world.stdout.write(findingsText({ findings: typed, undecided }, { color: call.color, file }));
}

function fails(finding: Finding, strict: boolean): boolean {
  return finding.severity === 'critical' || (strict && finding.severity === 'warning');
}
