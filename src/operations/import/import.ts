// `hastack instance import`: plan → record → ports → disks → instance → forget the record.
// Killed anywhere, the same command resumes. It refuses to if the source has changed, since its disks would be of different ages.
import { resolve } from 'node:path';
import type { Clock, RandomBytes } from '../../model/clock.ts';
import { importFile, readImport, removeImport, writeImport } from '../../store/imports.ts';
import type { ImportRecord } from '../../store/imports.ts';
import type { ConversionGuard } from '../cloud/maker.ts';
import { withVisits } from '../cloud/visits.ts';
import type { SessionIn } from '../cloud/visits.ts';
import { IMPORTED_FROM, built, createInstance, createPorts, importedAs, refuseTakenAddresses } from './instance.ts';
import type { Imported } from './instance.ts';
import { convertedGuest } from './local-disks.ts';
import { list, named, pick, refused } from './lookup.ts';
import type { Named, Reader } from './lookup.ts';
import { failedToBuild, importMark, objectsOf, remove, serverOf, serversOf } from './objects.ts';
import { fingerprintOf, machineOf, planImport } from './plan.ts';
import type { Choices, ImportPlan } from './plan.ts';
import { describeSource, openSource } from './source.ts';
import type { Source, SourceRequest } from './source.ts';
import { transferDisk } from './transfer.ts';
import type { Transfer } from './transfer.ts';
import { requireVirtV2v, virtioDrivers } from './virt-v2v.ts';

export interface ImportPlace extends Reader {
  readonly sessionIn: SessionIn;
  /** Glance keeps images in Ceph, where raw ones are cloned. */
  readonly imagesInCeph: boolean;
  readonly guard?: ConversionGuard | undefined;
  readonly stateRoot: string;
  readonly clock: Clock;
  readonly random: RandomBytes;
  readonly tell: (message: string) => void;
}

export interface ImportRequest extends Choices {
  readonly source: SourceRequest;
  readonly project: string;
  readonly name?: string | undefined;
  readonly workDir?: string | undefined;
  readonly dryRun?: boolean | undefined;
}

export interface PlannedImport {
  readonly source: Source;
  readonly plan: ImportPlan;
  /** When the unfinished import began that this one resumes. */
  readonly resumes: number | undefined;
}

const PROGRESS_MS = 10_000;
/** Nova takes 255 characters, and volumes get a suffix. */
const NAME = /^(?! )[^\p{Cc}]{1,200}(?<! )$/u;

export async function prepareImport(
  place: ImportPlace,
  request: ImportRequest,
): Promise<PlannedImport | { readonly already: Imported }> {
  const source = await openSource({ ...request.source, signal: place.signal });
  const name = request.name ?? source.vm.name;
  if (!NAME.test(name)) throw refused(`"${name}" cannot be the name of an instance`, 'choose one with --name');
  const project = await projectOf(place, request);
  const record = readImport(importFile(place.stateRoot, project.id, name));
  const namesakes = (await serversOf(place, project.id)).filter(
    (server) => server.name === name && server.tags?.includes(importMark(record?.id ?? '').tag) !== true,
  );
  const already = namesakes.find(({ metadata }) => metadata?.[IMPORTED_FROM] === source.fingerprint);
  if (already !== undefined && already.status !== 'ERROR') return { already: importedAs(already) };
  if (namesakes.length > 0)
    throw refused(`project ${project.name} already has an instance ${name}`, 'choose another name with --name');
  const plan = await planImport(place, { name, project, source }, request);
  if (record !== undefined && record.fingerprint !== fingerprintOf(source, plan)) throw changed(name);
  await refuseTakenAddresses(place, plan, record?.id);
  if (plan.converted) await requireVirtV2v(place.signal);
  return { source, plan, resumes: record?.started };
}

export async function runImport(
  place: ImportPlace,
  request: ImportRequest,
  { source, plan }: PlannedImport,
): Promise<Imported> {
  const { clock, stateRoot, signal } = place;
  const file = importFile(stateRoot, plan.project.id, plan.name);
  const fingerprint = fingerprintOf(source, plan);
  const id = Buffer.from(place.random(8)).toString('hex');
  const earlier = readImport(file) ?? { id, fingerprint, started: clock.now(), workDirs: [] };
  if (earlier.fingerprint !== fingerprint) throw changed(plan.name);
  const workDir = request.workDir ?? earlier.workDirs.at(-1) ?? resolve(stateRoot);
  const record = { ...earlier, workDirs: [...earlier.workDirs.filter((each) => each !== workDir), workDir] };
  writeImport(file, record);
  const imported = await withVisits(place, async (enter) => {
    await enter(plan.project.id);
    const work = {
      ...place,
      source,
      plan,
      record,
      id: record.id,
      project: plan.project.id,
      owner: async () => place.sessionIn(plan.project.id),
      format: place.imagesInCeph ? 'raw' : 'qcow2',
      // Glance would move the parent of a clone to Ceph's trash, where it would outlive the volume.
      keepsImages: place.imagesInCeph,
      begin: (step: string) => progressOf(place, step),
      requireUnchanged: async () => {
        if ((await openSource({ ...request.source, signal })).fingerprint !== source.fingerprint)
          throw changed(plan.name);
      },
    } as const;
    return built(work, await startedInstance(work, (updated) => writeImport(file, updated)));
  });
  removeImport(file, record);
  return imported;
}

async function startedInstance(work: Omit<Transfer, 'machine'>, save: (record: ImportRecord) => void): Promise<string> {
  const { plan, record, tell } = work;
  const earlier = await serverOf(work);
  if (earlier !== undefined) {
    if (!failedToBuild(earlier)) {
      tell(`the earlier run has created instance ${earlier.id}: it keeps its flavor and networks`);
      return earlier.id;
    }
    tell(`removing instance ${earlier.id}, which failed to build`);
    await remove(work, 'instance', [earlier]);
  }
  const ports = await createPorts(work);
  const virtio = plan.converted ? (record.virtio ?? (await virtioDrivers(await convertedGuest(work)))) : undefined;
  save({ ...record, virtio });
  if (virtio?.disk === false || virtio?.net === false)
    tell('the guest lacks virtio drivers, so it gets slower emulated devices (SATA, e1000)');
  const transfer = { ...work, machine: machineOf(plan, virtio) };
  const disks: string[] = [];
  // oxlint-disable-next-line no-await-in-loop
  for (const disk of work.source.disks) disks.push(await transferDisk(transfer, disk));
  return createInstance(transfer, ports, disks);
}

/** Removes what an unfinished import has created. Resolves with the name of its instance. */
export async function discardImport(place: ImportPlace, request: ImportRequest): Promise<string> {
  const name = request.name ?? (await describeSource(request.source.path)).vm.name;
  const project = await projectOf(place, request);
  const file = importFile(place.stateRoot, project.id, name);
  const record = readImport(file);
  if (record === undefined)
    throw refused(
      `there is no unfinished import of ${name} into ${project.name}`,
      'give the --name and --project that it had',
    );
  writeImport(file, record);
  const scope = { ...place, project: project.id, id: record.id };
  const server = await serverOf(scope);
  if (server !== undefined && !failedToBuild(server))
    throw refused(
      `its instance ${server.id} exists, and may hold new data`,
      'finish the import, or delete the instance first',
    );
  await remove(scope, 'instance', server === undefined ? [] : [server]);
  // Volumes before the images that they are clones of.
  for (const kind of ['volume', 'image', 'port'] as const)
    // oxlint-disable-next-line no-await-in-loop
    await remove(scope, kind, await objectsOf(scope, kind));
  removeImport(file, record);
  return name;
}

async function projectOf(reader: Reader, { project: wanted }: ImportRequest): Promise<Named> {
  return named(pick(await list<Named>(reader, 'identity', ['/projects', 'projects']), { kind: 'project', wanted }));
}

function progressOf({ clock, tell }: ImportPlace, step: string): (share: number) => void {
  tell(step);
  let last = { at: clock.monotonic(), percent: 0 };
  return (share) => {
    const now = { at: clock.monotonic(), percent: Math.floor(share * 100) };
    if (now.percent === last.percent || now.at - last.at < PROGRESS_MS) return;
    last = now;
    tell(`${step}: ${now.percent}%`);
  };
}

function changed(name: string): Error {
  return refused(
    `the disks of ${name}, or their options, have changed since its import began`,
    'keep the VM shut down, run the command with --discard, and then import again',
  );
}
