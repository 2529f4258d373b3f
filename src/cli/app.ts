// The table of contents of the command line: every command, in the order the help page shows them.
// Commands whose name begins with `internal-` are how hastack calls itself; they are not for people.
import { buildApplication, formatMessageForArgumentScannerError, text_en } from '@stricli/core';
import type { Application, ApplicationText, ArgumentScannerError } from '@stricli/core';

import { applyCommand } from './apply.ts';
import { auditCommand } from './audit.ts';
import { backupCommand } from './backup.ts';
import { backupsRoutes } from './backups/routes.ts';
import { checkCommand } from './check.ts';
import type { CliContext } from './command.ts';
import { completionCommand } from './completion.ts';
import { diskRoutes } from './disk/routes.ts';
import { doctorCommand } from './doctor.ts';
import { drillCommand } from './drill.ts';
import { exportCommand } from './export.ts';
import { familiarCommand, familiarFlag } from './familiar.ts';
import { cloudRoutes } from './cloud/routes.ts';
import { commandMap } from './help.ts';
import { hostRoutes } from './host/routes.ts';
import { imageCommand } from './image.ts';
import { initCommand } from './init.ts';
import { instanceRoutes } from './instance/routes.ts';
import { internalCompleteCommand } from './internal-complete.ts';
import { internalProbeCommand } from './internal-probe.ts';
import { labRoutes } from './lab/routes.ts';
import { logsCommand } from './logs.ts';
import { maintenanceCommand } from './maintenance.ts';
import { openrcCommand } from './openrc.ts';
import { openstackCommand } from './openstack.ts';
import { planCommand } from './plan.ts';
import { rebalanceCommand } from './rebalance.ts';
import { recoverCommand } from './recover.ts';
import { internalRehearseCommand, rehearseCommand } from './rehearse.ts';
import { restartCommand } from './restart.ts';
import { restoreCommand } from './restore.ts';
import { rotateCommand } from './rotate.ts';
import { runsRoutes } from './runs/routes.ts';
import { schemaCommand } from './schema.ts';
import { serveCommand } from './serve.ts';
import { sshCommand } from './ssh.ts';
import { stateRoutes } from './state/routes.ts';
import { simulateCommand } from './simulate.ts';
import { statusCommand } from './status.ts';
import { usageCommand } from './usage.ts';
import { verifyCommand } from './verify.ts';
import { upgradeCommand } from './upgrade.ts';

export interface AppSettings {
  readonly color: boolean;
  readonly version: () => Promise<string>;
}

export function buildApp({ color, version }: AppSettings): Application<CliContext> {
  return buildApplication(rootRoutes(), {
    name: 'hastack',
    versionInfo: { getCurrentVersion: version },
    scanner: { caseStyle: 'allow-kebab-for-camel', allowArgumentEscapeSequence: true },
    documentation: { disableAnsiColor: !color, caseStyle: 'convert-camel-to-kebab' },
    localization: { text: TEXT },
    // Never used: commands keep their errors for run.ts. A throw that gets here is a bug.
    determineExitCode: () => 70,
  });
}

const GROUPS = {
  'DESCRIBE A CLUSTER': {
    init: initCommand,
    check: checkCommand,
    simulate: simulateCommand,
    schema: schemaCommand,
  },
  'TRY IT ON THIS MACHINE': { rehearse: rehearseCommand, lab: labRoutes },
  'DEPLOY AND OPERATE': {
    image: imageCommand,
    plan: planCommand,
    apply: applyCommand,
    status: statusCommand,
    logs: logsCommand,
    serve: serveCommand,
    verify: verifyCommand,
    maintenance: maintenanceCommand,
    upgrade: upgradeCommand,
    rebalance: rebalanceCommand,
    restart: restartCommand,
    rotate: rotateCommand,
    drill: drillCommand,
    runs: runsRoutes,
    export: exportCommand,
  },
  'WORK WITH THE CLOUD': {
    openrc: openrcCommand,
    openstack: openstackCommand,
    ssh: sshCommand,
    cloud: cloudRoutes,
    usage: usageCommand,
  },
  'REPAIR, BACK UP AND RESTORE': {
    recover: recoverCommand,
    disk: diskRoutes,
    host: hostRoutes,
    instance: instanceRoutes,
    backup: backupCommand,
    restore: restoreCommand,
    backups: backupsRoutes,
    state: stateRoutes,
  },
  'DIAGNOSE ANY OPENSTACK': { audit: auditCommand, doctor: doctorCommand },
  'FOR YOUR SHELL': { completion: completionCommand },
};

function rootRoutes() {
  return commandMap({
    brief: 'Deploy and operate a highly available OpenStack on plain Debian',
    description: [
      'Deploy and operate a highly available OpenStack on plain Debian.',
      'One file, the spec, describes the cluster. Commands that take it use ./cluster.yaml unless another is given.',
    ].join('\n'),
    groups: GROUPS,
    internal: {
      'internal-complete': internalCompleteCommand,
      'internal-probe': internalProbeCommand,
      'internal-rehearse': internalRehearseCommand,
    },
    aliases: { validate: 'check' },
    flags: [['-v, --version', 'Print the version']],
    examples: [
      { command: 'hastack init', does: 'asks, and writes a commented cluster.yaml' },
      { command: 'hastack check', does: 'reports each problem with its line and fix' },
      { command: 'hastack rehearse', does: 'deploys to twins (local containers), tests failover and writes a report' },
      { command: 'hastack apply', does: 'shows the plan, asks, and deploys to the real servers' },
    ],
    more: { 'EXIT CODES': EXIT_CODES },
  });
}

/** What may be proposed for a misspelt word: commands that change nothing, or make nothing but a new file. */
const HARMLESS = ['init', 'check', 'simulate', 'schema', 'plan', 'status', 'runs', 'audit', 'doctor', 'completion'];

const EXIT_CODES = `  0 ok · 1 findings, or a failed, refused or inconclusive verdict · 2 usage or invalid spec
  3 no needed host could be reached · 4 apply failed or stopped, run it again · 5 another run holds the lock
  70 bug · 130 interrupted`;

const TEXT: ApplicationText = {
  ...text_en,
  noCommandRegisteredForInput({ input, corrections }) {
    const harmless = corrections.map((name) => name.replaceAll('`', '')).filter((name) => HARMLESS.includes(name));
    return `unknown command \`${input}\`${didYouMean(familiarCommand(input) === undefined ? harmless : [])}`;
  },
  exceptionWhileParsingArguments: (error) => describe(error),
};

function describe(error: unknown): string {
  return formatMessageForArgumentScannerError(error as ArgumentScannerError, {
    FlagNotFoundError: ({ input, corrections }) =>
      `unknown flag \`--${input.replace(/^--/, '')}\`${didYouMean(familiarFlag(input) === undefined ? corrections : [], '--')}`,
    AliasNotFoundError: ({ input }) => `unknown flag \`-${input}\``,
    ArgumentParseError: ({ externalFlagNameOrPlaceholder, input, exception }) =>
      `${externalFlagNameOrPlaceholder} \`${input}\`: ${exception instanceof Error ? exception.message : String(exception)}`,
    UnsatisfiedFlagError: ({ externalFlagName }) => `--${externalFlagName} needs a value`,
    UnsatisfiedPositionalError: ({ placeholder }) => `${placeholder} is missing`,
    UnexpectedPositionalError: ({ expectedCount, input }) =>
      `\`${input}\` is one argument too many (${expectedCount === 0 ? 'none is' : `at most ${expectedCount}`} expected)`,
    UnexpectedFlagError: ({ externalFlagName, previousInput, input }) =>
      `--${externalFlagName} is given twice: \`${previousInput}\` and \`${input}\``,
  });
}

function didYouMean(corrections: readonly string[], prefix = ''): string {
  if (corrections.length === 0) return '';
  const names = corrections.map((name) => `\`${name.startsWith(prefix) ? '' : prefix}${name}\``);
  return `; did you mean ${names.join(' or ')}?`;
}
