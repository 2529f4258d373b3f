// A user of the cloud, made for one run: what `verify` does everything as, and whose instance drills probe.
// Speaks to the public endpoints only, from where this program runs: in the lab that is outside of the twins.
import { join } from 'node:path';
import { edgeOrigin, edgeVip } from '../../model/desktop-edge.ts';
import { HastackError } from '../../model/error.ts';
import type { Emit } from '../../model/event.ts';
import { OBJECT_STORE, servicesOffered } from '../../model/object-store.ts';
import { httpClient } from '../../net/http.ts';
import type { PortalAccess } from '../../net/portal.ts';
import { vncGreeting } from '../../net/vnc.ts';
import { logInToDashboard } from '../../openstack/dashboard.ts';
import { benchFor } from './bench.ts';
import type { Bench, GuestImage, VerifySettings, VerifyTools } from './bench.ts';
import { externalNetworkOf } from './external-network.ts';
import { removeLeftovers } from './leftovers.ts';
import type { Leftovers } from './leftovers.ts';
import { sweep } from './sweep.ts';
import { guestAccess } from '../../remote/guest-ssh.ts';
import { claimVerify } from '../../store/verify-owner.ts';
import { administrator, trustOf } from '../../run/identity/administrator.ts';
import { clusterContext, contributionsOf, urlAt } from '../../run/context.ts';
import { edgeAuthorities } from '../../run/identity/public-trust.ts';
import type { Run } from '../../run/run.ts';
import { encryptedType } from '../../model/key-manager.ts';

export interface UserOptions {
  readonly image: GuestImage | undefined;
  readonly flavor?: string;
  /** Only remove what earlier runs left. */
  readonly clean: boolean;
}

export interface CloudUser {
  readonly bench: Bench;
  /** What earlier runs had left. */
  readonly before: Leftovers;
  /** Removes what was made; resolves with what is still there. */
  readonly sweep: () => Promise<readonly string[]>;
}

const SWEEP_MS = 240_000;
const VNC_MS = 30_000;

/** Leftovers of earlier runs go first; `act` has to sweep, and says what is still there. */
export async function withCloudUser<T extends { readonly leftBehind: readonly string[] }>(
  run: Run,
  options: UserOptions,
  act: (user: CloudUser) => Promise<T>,
): Promise<T> {
  const claim = claimVerify(run.state.root, run.id);
  const guests = await guestAccess(join(run.state.root, 'verify'), run.id);
  try {
    const result = await act(await cloudUser(run, options, { guests, died: claim.died }));
    // A run that left something is remembered as one that died: the next one removes it at once.
    if (result.leftBehind.length === 0) claim.release();
    return result;
  } finally {
    guests.close();
  }
}

interface Parts {
  readonly guests: VerifyTools['guests'];
  readonly died: string | undefined;
}

async function cloudUser(run: Run, options: UserOptions, { guests, died }: Parts): Promise<CloudUser> {
  const { clock, emit, signal } = run.engine;
  const settings = settingsOf(run, options);
  const tools = toolsOf(run, guests);
  const has = { hasObjectStore: settings.services.has(OBJECT_STORE), hasAodh: settings.services.has('aodh') };
  const cleaning = { client: tools.client, clock, admin: settings.admin, ...has, deadlineMs: SWEEP_MS };
  if (died !== undefined) emit({ event: 'note', message: `removing what the run ${died} has left in the cloud` });
  const before = await removeLeftovers({ ...cleaning, died, all: options.clean, signal });
  tell(before, emit);
  const bench = benchFor(settings, tools);
  return {
    bench,
    before,
    // Without a log-in nothing was made. Cleaning up is not interrupted by what interrupted the run.
    sweep: async () =>
      bench.made.admin === undefined ? [] : sweep({ ...cleaning, which: (runId) => runId === run.id }),
  };
}

function tell({ removed, leftAlone, stuck }: Leftovers, emit: Emit): void {
  if (stuck.length === 0) {
    for (const earlier of removed) emit({ event: 'note', message: `removed what the run ${earlier} had left` });
  } else {
    const some = stuck.length > 3 ? [...stuck.slice(0, 3), '…'] : stuck;
    emit({ event: 'warning', message: `what earlier runs had left could not be removed: ${some.join('; ')}` });
  }
  for (const other of leftAlone) {
    emit({
      event: 'warning',
      message: `the run ${other} left something or is running elsewhere; verify --clean removes it`,
    });
  }
}

function settingsOf(run: Run, { image, flavor }: UserOptions): VerifySettings {
  const ctx = clusterContext(run.context);
  const { cluster } = run.input;
  if (!cluster.vips.some(({ name }) => name === 'public')) throw noPublicVip();
  const external = externalNetworkOf(cluster);
  const dashboardUrl = dashboardOf(run);
  return {
    runId: run.id,
    services: servicesOffered(cluster),
    encryptedType: encryptedType(cluster),
    clientId: cluster.oidc?.clientId,
    admin: administrator(ctx),
    password: Buffer.from(run.engine.random(18)).toString('base64url'),
    image,
    ...(flavor === undefined ? {} : { flavor }),
    ...(external === undefined ? {} : { external }),
    ...(dashboardUrl === undefined ? {} : { dashboardUrl }),
  };
}

function toolsOf(run: Run, guests: VerifyTools['guests']): VerifyTools {
  const { clock } = run.engine;
  const trust = trustOf(run);
  const client = httpClient({ clock, connection: 'fresh', trust });
  const edge = edgeOf(run);
  return {
    ...(edge && { portal: { edge, consoleTrust: trust } }),
    client,
    clock,
    guests,
    vnc: (url, signal) => vncGreeting({ url, trust, clock, deadlineMs: VNC_MS, signal }),
    dashboard: async (login) => (await logInToDashboard({ ...login, client })).path,
  };
}

function edgeOf(run: Run): PortalAccess | undefined {
  const vip = edgeVip(run.input.cluster);
  if (vip === undefined) return undefined;
  const [{ addresses = {} }, ca] = [trustOf(run), edgeAuthorities(run, vip.name)];
  return { origin: edgeOrigin(vip), trust: ca === undefined ? { addresses } : { addresses, ca } };
}

export function dashboardOf({ context, input }: Run): string | undefined {
  const endpoint = contributionsOf('endpoint', input.cluster, context.deployed).find(({ name }) => name === 'horizon');
  if (endpoint === undefined) return undefined;
  return new URL(urlAt({ cluster: input.cluster, deployed: context.deployed }, endpoint, 'public')).href;
}

function noPublicVip(): HastackError {
  return new HastackError({
    code: 'refused',
    message: 'there is no public VIP, so users have no way to the cloud',
    hint: 'add vips.public to the spec',
  });
}
