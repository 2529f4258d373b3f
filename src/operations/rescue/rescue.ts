// `hastack instance rescue`: what an instance held that will not run again, in a new one. The old one stays as it is.
//   a role in its project for as long → copies of its disks → a new instance from them
// Killed anywhere, it goes on when it is run again.
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import type { Clock } from '../../model/clock.ts';
import { HastackError } from '../../model/error.ts';
import { listAll } from '../../openstack/pages.ts';
import type { Session } from '../../openstack/session.ts';
import { withVisits } from '../../openstack/visits.ts';
import { COMPUTE } from './found.ts';
import type { LostInstance } from './found.ts';
import { COPIED_FROM, bootLike, copyVolume, takeAsVolume } from './volumes.ts';

export interface RescuePlace {
  readonly admin: Session;
  /** The administrator, in another project. */
  readonly sessionIn: (project: string) => Promise<Session>;
  /** Copies the disk that Nova kept for an instance to the volumes; resolves with its name there. */
  readonly copyDisk: (instance: string) => Promise<string>;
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
  readonly metadata: Readonly<Record<string, string>>;
  readonly fault?: { readonly message: string };
  readonly addresses: Readonly<Record<string, readonly { readonly addr: string }[]>>;
}

const START_MS = 10 * 60_000;

export async function rescueInstance(place: RescuePlace, lost: LostInstance): Promise<Rescued> {
  return withVisits(place, async (enter) => {
    const owner = await enter(lost.project);
    const began = (await serversOf(owner, place.signal)).find(({ metadata }) => metadata[COPIED_FROM] === lost.id);
    if (began !== undefined) return running(place, owner, began.id);
    const copies = { owner, clock: place.clock, signal: place.signal, name: nameOf(lost) };
    place.tell(`copying the disk of ${lost.name}`);
    const system =
      lost.system === undefined
        ? await takeAsVolume(copies, lost.id, async () => place.copyDisk(lost.id))
        : await copyVolume(copies, lost.system);
    if (lost.image !== undefined && !(await bootLike(copies, system, lost.image)))
      place.tell('its image is gone, which said what it boots with: it gets BIOS and a virtio disk');
    const data: string[] = [];
    for (const volume of lost.volumes) {
      place.tell(`copying its volume ${volume}`);
      // oxlint-disable-next-line no-await-in-loop
      data.push(await copyVolume(copies, volume));
    }
    place.tell(`starting ${nameOf(lost)}`);
    return running(place, owner, await make(owner, lost, [system, ...data]));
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
    hint: `its copies are kept. Remove it (hastack openstack -- server delete ${id}), mend the reason, and run it again`,
  });
}
