// Downloads and installs a release's packages on one host (packages.sh), and checks what apt plans.
import program from '#programs/operations/upgrade/packages.sh';
import { archiveFiles, serviceOfPackage } from '../../components/apt/openstack-archive.ts';
import { UPGRADE_DIRECTORY } from '../../components/apt/release-guard.ts';
import { listed } from '../../lib/text.ts';
import { HastackError } from '../../model/error.ts';
import { releaseNamed, versionOfPackage } from '../../model/release.ts';
import { sh } from '../../remote/shell.ts';
import { APT_FUNCTIONS } from '../../resources/packages-scripts.ts';
import { ask, outputOf, runJob, setStage } from './hosts.ts';
import type { UpgradeHost, Work } from './hosts.ts';

/** New versions by package. */
export type Versions = Readonly<Record<string, string>>;

const FUNCTIONS = `set -e\nwork=${UPGRADE_DIRECTORY}\n${APT_FUNCTIONS}\n${program}`;

export async function download(work: Work, host: UpgradeHost): Promise<void> {
  const { sources = '', pins = '' } = archiveFiles(work.run.input.cluster, host.name) ?? {};
  const own = host.packages.filter((name) => serviceOfPackage(name) !== undefined);
  await ask(work, host.name, FUNCTIONS + sh`download ${sources} ${pins} ${own}`);
  requireRelease(host, await planOf(work, host.name), work.to);
  await setStage(work, host.name, { stage: 'downloaded' });
}

export async function plannedVersions(work: Work, hosts: readonly UpgradeHost[]): Promise<Versions> {
  const plans = await Promise.all(hosts.map(async ({ name }) => planOf(work, name)));
  return Object.fromEntries(plans.flatMap(({ installs }) => Object.entries(installs)));
}

export async function installDownloads(work: Work, host: string): Promise<void> {
  outputOf(host, await runJob(work, host, `${FUNCTIONS}install_downloads`));
}

export async function goBack(work: Work, host: string, { onlyDownload = false } = {}): Promise<void> {
  outputOf(host, await runJob(work, host, `${FUNCTIONS}go_back ${onlyDownload ? '--download-only' : ''}`));
}

interface AptPlan {
  readonly installs: Versions;
  readonly removes: readonly string[];
}

/** `Inst nova-api [2:31.0.0-6] (2:33.0.2-1 Debian:testing [all])`, `Remv python3-x [1.0]` */
async function planOf(work: Work, host: string): Promise<AptPlan> {
  const text = await ask(work, host, `cat ${UPGRADE_DIRECTORY}/plan`);
  const installs = Array.from(
    text.matchAll(/^Inst (\S+) (?:\[\S+\] )?\((\S+)/gm),
    ([, name = '', to = '']) => [name, to] as const,
  );
  return { installs: Object.fromEntries(installs), removes: text.match(/(?<=^Remv )\S+/gm) ?? [] };
}

function requireRelease(host: UpgradeHost, { installs, removes }: AptPlan, to: string): void {
  const { version, majors } = releaseNamed(to);
  const lacking = host.services.filter(
    (name) => name in majors && versionOfPackage(name, installs[`python3-${name}`] ?? '') !== version,
  );
  const lost = removes.filter((name) => host.packages.includes(name));
  if (lacking.length + lost.length === 0) return;
  const problem =
    lacking.length > 0 ? `apt finds no ${version} of ${listed(lacking)}` : `apt would remove ${listed(lost)}`;
  throw new HastackError({
    code: 'refused',
    host: host.name,
    message: `${host.name}: ${problem}`,
    hint: 'check `apt.openstack` in the spec, and the pins and held packages of that host',
  });
}
