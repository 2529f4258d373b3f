// An instance that will not run again, and where its data are.
// Manual: https://docs.openstack.org/api-ref/compute/#servers-servers, microversion 2.46: the last that names the flavor by its id
import { HastackError } from '../../model/error.ts';
import { isStatus } from '../../openstack/api-error.ts';
import type { Session } from '../../openstack/session.ts';

export const COMPUTE = '2.46';
/** Shows the sizes of an instance's flavor, even of a deleted one. */
const WITH_SIZES = '2.47';

export interface LostInstance {
  readonly id: string;
  readonly name: string;
  readonly project: string;
  readonly flavor: string;
  readonly size: { readonly vcpus: number; readonly ram: number; readonly ephemeral: number };
  /** Undefined: it began from a volume. */
  readonly image: string | undefined;
  readonly metadata: Readonly<Record<string, string>>;
  readonly networks: readonly string[];
  readonly groups: readonly string[];
  /** Volumes, that with the system first; undefined there: the system is on a disk of Nova. */
  readonly system: string | undefined;
  readonly volumes: readonly string[];
}

interface Server {
  readonly id: string;
  readonly name: string;
  readonly tenant_id: string;
  readonly image: '' | { readonly id: string };
  readonly metadata: Readonly<Record<string, string>>;
  readonly flavor: { readonly id: string };
  readonly security_groups?: readonly { readonly name: string }[];
  readonly 'OS-EXT-SRV-ATTR:root_device_name'?: string | null;
}

/** By id or name. */
export async function findInstance(session: Session, wanted: string, signal?: AbortSignal): Promise<LostInstance> {
  const server = (await byId(session, wanted, signal)) ?? (await byName(session, wanted, signal));
  const below = async <T>(path: string): Promise<T> =>
    session.request<T>('compute', { path: `/servers/${server.id}/${path}`, version: COMPUTE, signal });
  const [{ volumeAttachments }, { interfaceAttachments }] = await Promise.all([
    below<{ readonly volumeAttachments: readonly { readonly volumeId: string; readonly device: string }[] }>(
      'os-volume_attachments',
    ),
    below<{ readonly interfaceAttachments: readonly { readonly net_id: string }[] }>('os-interface'),
  ]);
  const sized = await session.request<{ readonly server: { readonly flavor: LostInstance['size'] } }>('compute', {
    path: `/servers/${server.id}`,
    version: WITH_SIZES,
    signal,
  });
  const root = server['OS-EXT-SRV-ATTR:root_device_name'];
  // An instance that began from a volume has no image.
  const system = server.image === '' ? volumeAttachments.find(({ device }) => device === root)?.volumeId : undefined;
  return {
    id: server.id,
    name: server.name,
    project: server.tenant_id,
    flavor: server.flavor.id,
    size: sized.server.flavor,
    image: server.image === '' ? undefined : server.image.id,
    metadata: server.metadata,
    networks: interfaceAttachments.map((each) => each.net_id),
    groups: [...new Set((server.security_groups ?? []).map(({ name }) => name))],
    system,
    volumes: volumeAttachments.map(({ volumeId }) => volumeId).filter((id) => id !== system),
  };
}

async function byId(session: Session, id: string, signal?: AbortSignal): Promise<Server | undefined> {
  try {
    const call = { path: `/servers/${encodeURIComponent(id)}`, version: COMPUTE, signal };
    return (await session.request<{ readonly server: Server }>('compute', call)).server;
  } catch (error) {
    if (isStatus(error, 400, 404)) return undefined;
    throw error;
  }
}

async function byName(session: Session, name: string, signal?: AbortSignal): Promise<Server> {
  // Nova takes the name for a regular expression.
  const query = new URLSearchParams({ all_tenants: 'true', name: `^${name.replaceAll(/[^\w-]/g, '.')}$` });
  const call = { path: `/servers/detail?${query.toString()}`, version: COMPUTE, signal };
  const { servers } = await session.request<{ readonly servers: readonly Server[] }>('compute', call);
  const found = servers.filter((each) => each.name === name);
  const [only] = found;
  if (only !== undefined && found.length === 1) return only;
  throw new HastackError({
    code: 'refused',
    message: found.length === 0 ? `there is no instance ${name}` : `there are ${found.length} instances ${name}`,
    hint:
      found.length === 0
        ? 'see them all: hastack openstack -- server list --all-projects'
        : `name one by its id: ${found.map(({ id }) => id).join(', ')}`,
  });
}
