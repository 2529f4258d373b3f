// Desktops in Nova. Whatever is done with one starts with `readDesktop`, which checks its project and its tag: a token with the
// role admin would otherwise reach every instance. Upstream: https://docs.openstack.org/api-ref/compute/
import { DESKTOP_METADATA, DESKTOP_TAG } from '../model/portal.ts';
import type { DesktopAction, DesktopState } from '../model/portal.ts';
import { isStatus } from '../openstack/api-error.ts';
import { listAll } from '../openstack/pages.ts';
import type { Session } from '../openstack/session.ts';
import type { ConsoleGate } from './console-gate.ts';
import type { Protocol } from './metrics.ts';
import { Refusal } from './refusal.ts';
import type { Place } from './setups.ts';

export interface Server {
  readonly id: string;
  readonly name: string;
  readonly tenant_id: string;
  readonly hostId: string;
  readonly status: string;
  readonly updated: string;
  readonly locked: boolean;
  readonly tags: readonly string[];
  readonly metadata: Readonly<Record<string, string>>;
  readonly flavor: {
    readonly vcpus: number;
    readonly ram: number;
    readonly extra_specs?: Readonly<Record<string, string>>;
  };
  /** Empty when it boots from a volume. */
  readonly image: '' | { readonly id: string };
  readonly 'OS-EXT-STS:task_state': string | null;
}

interface ConsoleRequest {
  readonly session: Session;
  readonly server: Server;
  readonly protocol: Protocol;
  readonly turn?: Place['turn'];
}

/** Beyond Nova's rpc_response_timeout: the gate must stay shut for as long as the worker is held. */
const CONSOLE_DEADLINE_MS = 65_000;
/** The first microversion that rebuilds a root volume. */
const VERSION = '2.93';
const CONSOLES = {
  vnc: { protocol: 'vnc', type: 'novnc' },
  spice: { protocol: 'spice', type: 'spice-html5' },
} as const;
const STATES: Readonly<Record<string, DesktopState>> = {
  ACTIVE: 'running',
  MIGRATING: 'running',
  SHUTOFF: 'off',
  BUILD: 'starting',
  REBOOT: 'starting',
  HARD_REBOOT: 'starting',
  REBUILD: 'resetting',
  ERROR: 'broken',
};
const TASKS: Readonly<Record<string, DesktopState>> = { 'powering-on': 'starting', 'powering-off': 'stopping' };

export function stateOf(server: Server): DesktopState {
  return TASKS[server['OS-EXT-STS:task_state'] ?? ''] ?? STATES[server.status] ?? 'busy';
}

/** Users can edit metadata, so anything but a whole number of at least a minute is ignored. */
export function stopAfterOf({ metadata }: Server): number | undefined {
  const text = metadata[DESKTOP_METADATA.stopAfter] ?? '';
  return /^\d{2,9}$/.test(text) && Number(text) >= 60 ? Number(text) : undefined;
}

/** Of the session's project, unless `filter` says otherwise. */
export async function listDesktops(session: Session, filter = ''): Promise<readonly Server[]> {
  const path = `/servers/detail?tags=${DESKTOP_TAG}${filter}`;
  const servers = await listAll<Server>(session, 'compute', { path, key: 'servers', version: VERSION });
  return servers.filter(isDesktop);
}

export async function readDesktop(session: Session, id: string): Promise<Server> {
  const { server } = await session
    .request<{ readonly server: Server }>('compute', { path: `/servers/${id}`, version: VERSION })
    .catch((error: unknown) => {
      throw isStatus(error, 403, 404) ? new Refusal('not-found') : error;
    });
  if (server.tenant_id !== session.projectId || !isDesktop(server)) throw new Refusal('not-found');
  return server;
}

/** Resolves when Nova has accepted the action. Starting and stopping twice is no error. */
export async function act(session: Session, server: Server, action: DesktopAction): Promise<void> {
  const state = stateOf(server);
  if (action === 'start' && (state === 'running' || state === 'starting')) return;
  if (action === 'stop' && (state === 'off' || state === 'stopping')) return;
  const body = await actionBody(session, server, action);
  await session
    .request('compute', { method: 'POST', path: `/servers/${server.id}/action`, version: VERSION, body })
    .catch((error: unknown) => {
      throw action === 'reset' && isStatus(error, 400) ? new Refusal('no-image', error) : error;
    });
}

/** A token for Nova's console proxy. It is never shown to the user. */
export async function consoleToken(
  gate: ConsoleGate,
  { session, server, protocol, turn }: ConsoleRequest,
): Promise<string> {
  if (stateOf(server) !== 'running') throw new Refusal('not-running');
  return gate.pass({ server, userId: session.userId, turn }, async () => askForConsole(session, server, protocol));
}

async function askForConsole(session: Session, server: Server, protocol: Protocol): Promise<string> {
  const answer = await session
    .request<{ readonly remote_console: { readonly url: string } }>('compute', {
      method: 'POST',
      path: `/servers/${server.id}/remote-consoles`,
      version: VERSION,
      body: { remote_console: CONSOLES[protocol] },
      deadlineMs: CONSOLE_DEADLINE_MS,
    })
    .catch((error: unknown) => {
      // Nova gives no console during a live migration.
      if (isStatus(error, 409)) throw new Refusal('not-running', error);
      // The guest was started before SPICE was enabled.
      throw protocol === 'spice' && isStatus(error, 400) ? new Refusal('no-viewer', error) : error;
    });
  // `?token=T` for SPICE, and `?path=%3Ftoken%3DT` for noVNC.
  const [, token] = /[?&]token=([\w-]+)/.exec(decodeURIComponent(answer.remote_console.url)) ?? [];
  if (token === undefined) throw new Error("Nova's console URL has no token");
  return token;
}

function isDesktop(server: Partial<Server>): boolean {
  // Instances of a cell that is down come without tags.
  return server.tags?.includes(DESKTOP_TAG) === true;
}

async function actionBody(session: Session, server: Server, action: DesktopAction): Promise<unknown> {
  if (action === 'start') return { 'os-start': null };
  if (action === 'stop') return { 'os-stop': null };
  // Nova follows a soft reboot with a hard one if the guest ignores it, and takes only a hard one in the state ERROR.
  if (action === 'restart') return { reboot: { type: server.status === 'ACTIVE' ? 'SOFT' : 'HARD' } };
  const imageRef = server.image === '' ? await imageOfRootVolume(session, server) : server.image.id;
  return { rebuild: { imageRef } };
}

async function imageOfRootVolume(session: Session, server: Server): Promise<string> {
  const id = await rootVolumeOf(session, server);
  // Cinder re-images a volume that has snapshots, and so destroys them. On NFS the volume is then corrupt too.
  const { snapshots } = await session.request<{ readonly snapshots: readonly unknown[] }>('volume', {
    path: `/snapshots?volume_id=${id}`,
  });
  if (snapshots.length > 0) throw new Refusal('has-snapshots');
  type Volume = { readonly volume: { readonly volume_image_metadata?: { readonly image_id?: string } } };
  const { volume } = await session.request<Volume>('volume', { path: `/volumes/${id}` });
  const image = volume.volume_image_metadata?.image_id;
  if (image === undefined) throw new Refusal('no-image');
  return image;
}

/** Only administrators are told the root device. It is the first one of its bus, so two buses leave it unknown. */
async function rootVolumeOf(session: Session, server: Server): Promise<string> {
  type Attachments = { readonly volumeAttachments: readonly { readonly volumeId: string; readonly device?: string }[] };
  const path = `/servers/${server.id}/os-volume_attachments`;
  const { volumeAttachments } = await session.request<Attachments>('compute', { path, version: VERSION });
  const [root, other] = volumeAttachments.filter(({ device = '' }) => /^\/dev\/[vsh]da$/.test(device));
  if (root === undefined || other !== undefined) throw new Refusal('no-image');
  return root.volumeId;
}
