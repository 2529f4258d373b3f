// `hastack instance rescue`: what an instance held that will not run again, in a new one. The old one stays as it is.
//   a role in its project for as long → flavor found, guest idle → copies of its disks → still idle → a new instance from them
// Killed anywhere, it goes on when it is run again.
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import type { Clock } from '../../model/clock.ts';
import { HastackError } from '../../model/error.ts';
import { TPM_MARK } from '../../model/pinned.ts';
import { listAll } from '../../openstack/pages.ts';
import type { Session } from '../../openstack/session.ts';
import { withVisits } from '../cloud/visits.ts';
import type { CephDisks } from './ceph-disks.ts';
import { flavorFor } from './flavor.ts';
import { COMPUTE } from './found.ts';
import type { LostInstance } from './found.ts';
import { assertIdle } from './idle.ts';
import type { CopyPlace } from './volumes.ts';
import { COPIED_FROM, age, bootLike, copyVolume, takeAsVolume } from './volumes.ts';

export interface RescuePlace {
  readonly admin: Session;
  /** The administrator, in another project. */
  readonly sessionIn: (project: string) => Promise<Session>;
  /** Absent when the cluster deploys no Ceph. */
  readonly ceph?: CephDisks | undefined;
  /** Name or id of the new instance's flavor; the old one's unless given. */
  readonly flavor?: string | undefined;
  readonly stateRoot: string;
  readonly clock: Clock;
  readonly signal?: AbortSignal | undefined;
  /** What is done next. */
  readonly tell: (what: string) => void;
}

export interface Rescued {
  readonly id: string;
  readonly name: string;
  readonly addresses: readonly string[];
}

interface Server {
  readonly id: string;
  readonly name: string;
  readonly status: string;
  readonly created: string;
  readonly metadata: Readonly<Record<string, string>>;
  readonly fault?: { readonly message: string };
  readonly addresses: Readonly<Record<string, readonly { readonly addr: string }[]>>;
}

const START_MS = 10 * 60_000;

export async function rescueInstance(place: RescuePlace, lost: LostInstance): Promise<Rescued> {
  return withVisits(place, async (enter) => {
    const owner = await enter(lost.project);
    const began = (await serversOf(owner, place.signal)).find(({ metadata }) => metadata[COPIED_FROM] === lost.id);
    const { clock, signal, tell } = place;
    if (began !== undefined) {
      const unused = place.flavor === undefined ? '' : ' and its flavor stays';
      tell(`${began.name} was created from it ${age(clock, began.created)}: nothing is copied again${unused}`);
      return running(place, owner, began.id);
    }
    const flavor = await flavorFor(place, lost);
    if (place.ceph === undefined && lost.system === undefined) throw onItsHost(lost.id);
    const lastRun = await assertIdle(place, lost);
    const volumes = await copyDisks({ owner, clock, signal, tell, lastRun, name: nameOf(lost) }, lost, place.ceph);
    if ((await assertIdle(place, lost)) !== lastRun) throw ranMeanwhile(lost);
    tell(`starting ${nameOf(lost)}`);
    return running(place, owner, await make(owner, { ...lost, flavor }, volumes));
  });
}

/** Resolves with the new volumes, the root disk first. */
async function copyDisks(
  copies: CopyPlace,
  lost: LostInstance,
  ceph: CephDisks | undefined,
): Promise<readonly string[]> {
  const { tell, lastRun } = copies;
  const novaDisk = async (suffix: string): Promise<string> => {
    if (ceph === undefined) throw onItsHost(lost.id);
    return takeAsVolume(copies, `${lost.id}${suffix}`, async () => ceph.copy(lost.id, suffix, lastRun));
  };
  const ephemeral = (await ceph?.ephemeral(lost.id)) ?? [];
  if (ephemeral.length === 0 && lost.size.ephemeral > 0)
    tell(`its ephemeral disk (${lost.size.ephemeral} GiB) is NOT copied: it is not in a Ceph of this cluster`);
  if (TPM_MARK in lost.metadata) tell('the state of its TPM is NOT copied: BitLocker will ask for the recovery key');
  tell(`copying the disk of ${lost.name}`);
  const system = lost.system === undefined ? await novaDisk('') : await copyVolume(copies, lost.system);
  if (lost.image !== undefined && !(await bootLike(copies, system, lost.image)))
    tell('its image is gone, which said what it boots with: it gets BIOS and a virtio disk');
  const volumes = [system];
  for (const volume of lost.volumes) {
    tell(`copying its volume ${volume}`);
    // oxlint-disable-next-line no-await-in-loop
    volumes.push(await copyVolume(copies, volume));
  }
  for (const suffix of ephemeral) {
    tell(`copying its ephemeral disk ${suffix.slice(1)} to a volume, attached after the others`);
    // oxlint-disable-next-line no-await-in-loop
    volumes.push(await novaDisk(suffix));
  }
  return volumes;
}

function onItsHost(instance: string): HastackError {
  return new HastackError({
    code: 'refused',
    message: `the disk of ${instance} is not in a Ceph of this cluster`,
    hint: 'bring its host back; instances that shall outlive their host need Ceph, or volumes to boot from',
  });
}

function ranMeanwhile({ name }: LostInstance): HastackError {
  return new HastackError({
    code: 'apply-failed',
    message: `${name} was started while its disks were being copied`,
    hint: 'keep it stopped and run the command again: it makes new copies',
  });
}

function nameOf({ name }: LostInstance): string {
  return `${name}-rescued`;
}

async function serversOf(owner: Session, signal?: AbortSignal): Promise<readonly Server[]> {
  return listAll<Server>(owner, 'compute', { path: '/servers/detail', key: 'servers', version: COMPUTE, signal });
}

async function make(owner: Session, lost: LostInstance, volumes: readonly string[]): Promise<string> {
  const server = {
    name: nameOf(lost),
    flavorRef: lost.flavor,
    networks: lost.networks.length === 0 ? 'none' : lost.networks.map((uuid) => ({ uuid })),
    security_groups: lost.groups.map((name) => ({ name })),
    metadata: { ...lost.metadata, [COPIED_FROM]: lost.id },
    block_device_mapping_v2: volumes.map((uuid, index) => ({
      uuid,
      source_type: 'volume',
      destination_type: 'volume',
      boot_index: index === 0 ? 0 : -1,
      delete_on_termination: false,
    })),
  };
  const call = { method: 'POST', path: '/servers', version: COMPUTE, body: { server } } as const;
  return (await owner.request<{ readonly server: { readonly id: string } }>('compute', call)).server.id;
}

async function running({ clock, signal }: RescuePlace, owner: Session, id: string): Promise<Rescued> {
  return waitUntil({
    clock,
    deadlineMs: START_MS,
    periodMs: 2000,
    what: `the new instance ${id} to run`,
    ...(signal && { signal }),
    probe: async () => {
      const call = { path: `/servers/${id}`, version: COMPUTE, signal };
      const { server } = await owner.request<{ readonly server: Server }>('compute', call);
      if (server.status === 'ERROR') throw notStarted(server);
      if (server.status !== 'ACTIVE') return notYet(server.status.toLowerCase());
      const addresses = Object.values(server.addresses).flatMap((all) => all.map(({ addr }) => addr));
      return ready({ id, name: server.name, addresses });
    },
  });
}

function notStarted({ id, name, fault }: Server): HastackError {
  return new HastackError({
    code: 'apply-failed',
    message: `${name} did not start: ${fault?.message ?? 'Nova does not say why'}`,
    hint: `its copies are kept. Remove it (hastack openstack -- server delete ${id}), fix the cause, and run it again`,
  });
}
