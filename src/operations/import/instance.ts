// The ports and the instance of an import. Ports come first, with the VM's MAC addresses: a conflict shows before any disk is copied.
import { notYet, ready } from '../../lib/poll.ts';
import { HastackError } from '../../model/error.ts';
import { NOTE, notesInDescription } from '../cloud/mark.ts';
import { COMPUTE, list, refused } from './lookup.ts';
import type { Named, Reader } from './lookup.ts';
import { importMark, marksFor, objectsOf, remove, waitFor } from './objects.ts';
import type { Found, ImportScope, Server } from './objects.ts';
import type { ImportPlan } from './plan.ts';
import type { Transfer } from './transfer.ts';

export interface Imported extends Named {
  readonly addresses: readonly string[];
}

interface Port extends Found {
  readonly mac_address: string;
  readonly fixed_ips: readonly { readonly ip_address: string }[];
}

/** Metadata of the instance: the fingerprint of its source. */
export const IMPORTED_FROM = `${NOTE}imported_from`;
/** Nova may have to download the image first. */
const BUILD_MS = 4 * 3_600_000;

/** `own`: the id of the unfinished import, whose ports are no conflict. */
export async function refuseTakenAddresses(reader: Reader, { nics }: ImportPlan, own = ''): Promise<void> {
  const check = async ({ key, network, mac, ip }: ImportPlan['nics'][number]): Promise<void> => {
    const ports = await list<Port>(reader, 'network', [`/ports?network_id=${network.id}`, 'ports']);
    const taken = ports
      .filter((port) => notesInDescription(importMark(own), port) === undefined)
      .find((port) => port.mac_address === mac || port.fixed_ips.some((each) => each.ip_address === ip));
    if (taken === undefined) return;
    throw refused(
      `${key}: port ${taken.id} already has the address ${taken.mac_address === mac ? mac : ip} in network ${network.name}`,
      `delete that port if it is left from an earlier import, or choose another ${taken.mac_address === mac ? 'network' : 'address'}`,
    );
  };
  await Promise.all(nics.map(check));
}

/** Those of an earlier run are replaced, since the networks may have been chosen anew. */
export async function createPorts(work: Omit<Transfer, 'machine'>): Promise<readonly string[]> {
  const { plan, signal } = work;
  await remove(work, 'port', await objectsOf(work, 'port'));
  const owner = await work.owner();
  const ids: string[] = [];
  for (const { key, network, mac, ip } of plan.nics) {
    const port = {
      name: `${plan.name}-${key}`,
      description: marksFor(work, key).description,
      network_id: network.id,
      ...(mac !== undefined && { mac_address: mac }),
      ...(ip !== undefined && { fixed_ips: [{ ip_address: ip }] }),
      ...(plan.securityGroups.length > 0 && { security_groups: plan.securityGroups.map(({ id }) => id) }),
    };
    const call = { method: 'POST', path: '/ports', body: { port }, signal } as const;
    // oxlint-disable-next-line no-await-in-loop
    ids.push((await owner.request<{ readonly port: Named }>('network', call)).port.id);
  }
  return ids;
}

export async function createInstance(
  work: Transfer,
  ports: readonly string[],
  disks: readonly string[],
): Promise<string> {
  const { plan, machine, signal } = work;
  const volumes = disks.map((uuid, index) => ({
    uuid,
    source_type: 'volume',
    destination_type: 'volume',
    device_type: 'disk',
    disk_bus: machine.buses[index],
    boot_index: index === 0 ? 0 : -1,
    delete_on_termination: false,
  }));
  const server = {
    name: plan.name,
    flavorRef: plan.flavor.id,
    networks: ports.length === 0 ? 'none' : ports.map((port) => ({ port })),
    tags: [importMark(work.id).tag],
    metadata: { [IMPORTED_FROM]: work.source.fingerprint },
    ...(plan.storage === 'image' ? { imageRef: disks[0] } : { block_device_mapping_v2: volumes }),
  };
  work.tell(`starting ${plan.name}`);
  const call = { method: 'POST', path: '/servers', version: COMPUTE, body: { server }, signal } as const;
  return (await (await work.owner()).request<{ readonly server: Named }>('compute', call)).server.id;
}

export async function built(scope: ImportScope, id: string): Promise<Imported> {
  return waitFor<Imported>(scope, { kind: 'instance', id, deadlineMs: BUILD_MS }, (found) => {
    const server = found as Server | undefined;
    if (server === undefined || server.status === 'ERROR')
      throw new HastackError({
        code: 'apply-failed',
        message: `the instance ${id} did not start: ${server?.fault?.message ?? 'Nova does not say why'}`,
        hint: 'fix the cause or choose another --flavor, then run the command again: the disks are kept',
      });
    return server.status === 'BUILD' ? notYet('building') : ready(importedAs(server));
  });
}

export function importedAs({ id, name, addresses }: Server): Imported {
  return { id, name, addresses: Object.values(addresses).flatMap((all) => all.map(({ addr }) => addr)) };
}
