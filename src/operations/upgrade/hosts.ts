// The hosts of an upgrade: what runs on each, their order, and how far each is. The stage is kept on the host itself, so
// any operator can continue.
import jobProgram from '#programs/operations/upgrade/job.sh';
import { servicesOfPackages } from '../../components/apt/openstack-archive.ts';
import { UPGRADE_DIRECTORY } from '../../components/apt/release-guard.ts';
import { lastWords } from '../../engine/apply-batch.ts';
import type { Connections } from '../../engine/context.ts';
import { unitsOn } from '../../engine/desired.ts';
import { HastackError } from '../../model/error.ts';
import type { CommandResult } from '../../model/resource.ts';
import { fullUnitName } from '../../model/unit.ts';
import { sh } from '../../remote/shell.ts';
import type { Run } from '../../run/run.ts';
import { reachesGalera } from '../../components/galera/clients.ts';
import { clusterContext } from '../../run/context.ts';

export interface Work {
  readonly run: Run;
  readonly connections: Connections;
  /** Names of releases. */
  readonly from: string;
  readonly to: string;
}

/** `installed`: with its schemas. `back`: the way back has begun. */
export type Stage = 'downloaded' | 'begun' | 'installed' | 'done' | 'back';

export interface UpgradeHost {
  readonly name: string;
  /** OpenStack's, and all others. */
  readonly packages: readonly string[];
  readonly services: readonly string[];
  /** Ids of those that run OpenStack's programs. */
  readonly components: readonly string[];
  /** It has an API. */
  readonly isController: boolean;
}

export interface HostState {
  readonly stage: Stage | undefined;
  /** The backup that was taken before it was begun. */
  readonly backup: string | undefined;
}

/** A migration of a large table, or dpkg on a slow disk. */
const JOB_SECONDS = 12 * 3600;

/** Controllers first, and of those the ones that can migrate schemas. */
export function upgradeHosts({ input: { cluster }, context }: Run): readonly UpgradeHost[] {
  const hosts = cluster.hosts.map(({ name }): UpgradeHost => {
    const here = context.deployed
      .filter((each) => each.hosts.some((host) => host.name === name))
      .map((each) => each.component);
    const own = here.filter(({ packages = [] }) => servicesOfPackages(packages).length > 0);
    const packages = here.flatMap((each) => each.packages ?? []);
    const isController = own.some(({ endpoints }) => endpoints !== undefined);
    return {
      name,
      packages,
      services: servicesOfPackages(packages),
      components: own.map(({ id }) => id),
      isController,
    };
  });
  const ctx = clusterContext(context);
  const rank = ({ name, isController }: UpgradeHost): number => (isController ? Number(!reachesGalera(ctx, name)) : 2);
  return hosts
    .filter(({ name, services }) => services.length > 0 && cluster.apt.openstack?.except?.includes(name) !== true)
    .toSorted((a, b) => rank(a) - rank(b));
}

/** OpenStack's own daemons among the units of these components: not libvirt or Open vSwitch. */
export function daemonsOn({ desired }: Run, host: UpgradeHost, components = host.components): readonly string[] {
  return unitsOn(
    desired.components.filter(({ id }) => components.includes(id)),
    host.name,
  )
    .filter(({ active, moves }) => active || moves === true)
    .map(({ name }) => fullUnitName(name))
    .filter((unit) => host.services.some((name) => unit.startsWith(name) || unit === `hastack-${name}.service`))
    .filter((unit) => unit.endsWith('.service'));
}

export async function readStates(work: Work, hosts: readonly UpgradeHost[]): Promise<ReadonlyMap<string, HostState>> {
  const read = hosts.map(async ({ name }) => {
    const text = await ask(work, name, `cat ${UPGRADE_DIRECTORY}/stage 2>/dev/null || :`);
    const [, stage, backup] = /^(\w+) \S+ \S+\n(.+)?/.exec(text) ?? [];
    return [name, { stage: stage as Stage | undefined, backup }] as const;
  });
  return new Map(await Promise.all(read));
}

export async function setStage(work: Work, host: string, { stage, backup = '' }: Partial<HostState>): Promise<void> {
  const path = `${UPGRADE_DIRECTORY}/stage`;
  const text = `${stage} ${work.from} ${work.to}\n${backup}\n`;
  await ask(
    work,
    host,
    sh`printf %s ${text} >${path}.new; sync ${path}.new; mv ${path}.new ${path}; sync ${UPGRADE_DIRECTORY}`,
  );
}

/** With the downloads. */
export async function forgetUpgrade(work: Work, hosts: readonly UpgradeHost[]): Promise<void> {
  await Promise.all(
    hosts.map(async ({ name }) => ask(work, name, `rm -f ${UPGRADE_DIRECTORY}/stage; rm -rf ${UPGRADE_DIRECTORY}`)),
  );
}

/** The output of a script that must succeed. */
export async function ask(work: Work, host: string, text: string): Promise<string> {
  return outputOf(host, await runOn(work, host, text));
}

export function outputOf(host: string, result: CommandResult): string {
  if (result.code === 0) return result.stdout;
  throw stopped(host, lastWords(result));
}

export async function runOn({ run, connections }: Work, host: string, text: string): Promise<CommandResult> {
  const session = connections.sessions.get(host);
  if (session !== undefined) return session.run({ text, timeout: JOB_SECONDS }, run.engine.signal);
  const hint = 'an upgrade needs every host. Bring it back, then run the same command again';
  throw new HastackError({ code: 'unreachable', host, message: `${host} cannot be reached`, hint });
}

/** It outlives this process; a later job waits for it. */
export async function runJob(work: Work, host: string, script: string): Promise<CommandResult> {
  return runOn(work, host, `${sh`work=${UPGRADE_DIRECTORY} job=${script}`}\n${jobProgram}`);
}

export function stopped(host: string, reason: string): HastackError {
  const hint = 'fix that, then run the same command again: it continues';
  return new HastackError({ code: 'apply-failed', host, message: `${host}: ${reason}`, hint });
}

/** Shown while it runs, and with its time. What `act` returns is its detail. */
export async function step({ run }: Pick<Work, 'run'>, name: string, act: () => Promise<string | void>): Promise<void> {
  const { clock, emit } = run.engine;
  const began = clock.monotonic();
  emit({ event: 'waiting', what: name, seconds: 0 });
  const ended = (ok: boolean, detail?: string | void): void =>
    emit({
      event: 'step-finished',
      name,
      ok,
      seconds: (clock.monotonic() - began) / 1000,
      ...(detail ? { detail } : {}),
    });
  try {
    ended(true, await act());
  } catch (error) {
    ended(false);
    throw error;
  }
}
