// From a spec and the global flags to what a flow is given: the cluster, where its state is, how its hosts are reached.
// With --lab the whole command runs again inside the lab's network namespace (decision 3): `entered` is then the exit
// status of that run and there is nothing left to do here.
import { formatPosition } from '../model/error.ts';
import { objectName, ownName } from '../model/cloud-objects.ts';
import type { Cluster } from '../model/cluster.ts';
import type { CourseNames } from '../model/usage.ts';
import type { RunInput } from '../run/run.ts';
import { courseDay, hasUnreadRoster } from '../spec/cloud/courses.ts';
import type { LoadedSpec } from '../spec/load.ts';
import type { World } from './world.ts';
import { openSpec } from './checked-spec.ts';
import type { Call } from './command.ts';
import { labDirectory, stateDirectory } from './state-directory.ts';
import type { Emit } from '../model/event.ts';
import { quote } from '../remote/shell.ts';
import { limitOf } from './limit.ts';
import { locatedInSpec, withAcmeCa, withSpecFiles } from './spec-files.ts';

interface Request {
  readonly spec: string;
  /** Name of the command, for lock and journal. */
  readonly command: string;
  readonly emit: Emit;
  /** Leave the files that the spec names unread: for commands that do not deploy. */
  readonly withoutFiles?: boolean;
}

type WantedCloud = Pick<RunInput, 'cloud' | 'graceDays'>;

export type Prepared = { readonly entered: number } | { readonly input: RunInput };

export async function prepareRun(call: Call<object>, request: Request): Promise<Prepared> {
  const { flags, world } = call;
  const common = {
    command: request.command,
    typed: call.argv.map(quote).join(' '),
    clock: world.clock,
    random: world.randomBytes,
    emit: request.emit,
    ...('overwriteChanges' in flags && flags.overwriteChanges === true ? { overwriteChanges: true } : {}),
  };
  if (flags.lab) {
    const entry = await shortEntry(call, request.spec);
    return entry === undefined ? prepareLabRun(call, request, common) : { entered: await world.attach(entry) };
  }
  const { loaded, cluster, doubts } = await openSpec(request.command, request.spec, courseDay(world.clock.now()));
  world.stderr.write(doubts);
  if (request.command !== 'check' && cluster.ssh.identityFile !== undefined) {
    const { absentIdentityWarning } = await import('./absent-files.ts');
    world.stderr.write(await absentIdentityWarning(loaded));
  }
  // On real servers, before anything is confirmed: what `check` warns of, also for who never ran it.
  if (request.command === 'apply') {
    for (const { at, message, remediation, severity } of loaded.findings) {
      if (severity === 'warning')
        request.emit({ event: 'warning', message: `${formatPosition(at)}: ${message} ${remediation}` });
    }
  }
  const stateRoot = stateDirectory({ spec: request.spec, cluster: cluster.name, state: flags.state });
  return {
    input: {
      ...common,
      ...(await filesFor(request, { ...loaded, cluster }, world)),
      ...limitOf(cluster, flags.limit),
      ...(await cloudOf(loaded, cluster, world)),
      specText: loaded.text,
      specFiles: loaded.specFiles,
      courseNames: courseNamesOf(loaded),
      positionOf: loaded.positionOf,
      stateRoot,
      signal: world.interruptible(),
    },
  };
}

/**
 * Into a lab that is up only its name leads; the spec is read and judged inside, once. Undefined: inside already, or something is
 * in the way, which the long way names.
 */
async function shortEntry({ flags, world, argv }: Call<object>, spec: string): Promise<readonly string[] | undefined> {
  const [{ entryToLab }, { openLabAt }] = await Promise.all([import('../lab/enter.ts'), import('../lab/context.ts')]);
  try {
    const [, cluster] = /^cluster:[ \t]+([\w-]+)[ \t]*(?:#.*)?\r?$/m.exec(await world.files.read(spec)) ?? [];
    if (cluster === undefined) return undefined;
    const stateDir = labDirectory({ spec, cluster, state: flags.state });
    const lab = await openLabAt(stateDir, { clock: world.clock, random: world.randomBytes });
    return entryToLab(lab, [...world.program.slice(1), ...argv]);
  } catch {
    return undefined;
  }
}

async function prepareLabRun(
  call: Call<object>,
  request: Request,
  common: Pick<RunInput, 'command' | 'typed' | 'clock' | 'random' | 'emit' | 'overwriteChanges'>,
): Promise<Prepared> {
  const [{ openTwins }, { entryToLab }, { sshConfigForLab }] = await Promise.all([
    import('./lab/twins.ts'),
    import('../lab/enter.ts'),
    import('../lab/ssh.ts'),
  ]);
  const { flags, world } = call;
  const { cluster, lab, options, doubts, loaded } = await openTwins(call, request.spec, request.command);
  const entry = entryToLab(lab, [...world.program.slice(1), ...call.argv]);
  if (entry !== undefined) return { entered: await world.attach(entry) };
  world.stderr.write(doubts);
  const stateRoot = labDirectory({ spec: request.spec, cluster: cluster.name, state: flags.state });
  const { ssh, knownHosts } = sshConfigForLab(cluster, options.stateDir);
  const { bmcAccess } = await import('../lab/bmc.ts');
  const { twinsAtOnce } = await import('../lab/processors.ts');
  return {
    input: {
      ...common,
      ...(await filesFor(request, { ...loaded, cluster }, world)),
      ...limitOf(cluster, flags.limit),
      ...withoutFetched(await cloudOf(loaded, cluster, world), request.emit),
      specText: await world.files.read(request.spec),
      specFiles: loaded.specFiles,
      courseNames: courseNamesOf(loaded),
      positionOf: loaded.positionOf,
      stateRoot,
      access: { ssh, knownHosts, hostsAtOnce: twinsAtOnce(), bmc: await bmcAccess(lab) },
      signal: world.interruptible(),
    },
  };
}

async function filesFor({ withoutFiles }: Request, loaded: LoadedSpec & { readonly cluster: Cluster }, world: World) {
  const { cluster } = loaded;
  if (withoutFiles !== true)
    return withSpecFiles(cluster, world).catch(async (error) => locatedInSpec(error, loaded, world));
  // Those that call the API need the CA; the others must work without its file.
  return { cluster: await withAcmeCa(cluster, world).catch(() => cluster) };
}

function courseNamesOf({ cloudFiles }: LoadedSpec): CourseNames {
  const names = (kind: keyof CourseNames): readonly string[] =>
    cloudFiles.flatMap(({ spec }) => Object.keys(spec[kind] ?? {}));
  return { courses: names('courses'), projects: names('projects') };
}

/** What the cloud shall hold today: courses end. */
async function cloudOf(
  { cloud, cloudFiles }: LoadedSpec,
  { networks }: Cluster,
  { clock }: Pick<World, 'clock'>,
): Promise<WantedCloud> {
  // Only commands that leave the cloud's objects alone get here with an unread roster.
  if (cloud === undefined || cloudFiles.some(({ spec }) => hasUnreadRoster(spec))) return {};
  const { graceDaysOf, wantedObjects } = await import('../spec/cloud/objects.ts');
  return {
    cloud: wantedObjects({ files: cloudFiles, networks, today: courseDay(clock.now()) }),
    graceDays: graceDaysOf(cloudFiles),
  };
}

/** Twins have no way out, and neither has who works on them. */
function withoutFetched({ cloud, ...rest }: WantedCloud, emit: Emit): WantedCloud {
  if (cloud === undefined) return {};
  const images = cloud.filter(({ once }) => once?.['url'] !== undefined);
  const fetched = [
    ...images,
    ...cloud.filter(({ once }) => images.some(({ key }) => ownName(key) === once?.['image'])),
  ];
  if (fetched.length > 0)
    emit({ event: 'note', message: `not on twins, which have no uplink: ${fetched.map(objectName).join(', ')}` });
  return { ...rest, cloud: cloud.filter((object) => !fetched.includes(object)) };
}
