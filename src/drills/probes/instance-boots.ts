// An instance as its user gets one: asked for at the public API, looked at until it is active, and removed again.
// Looking may fail now and then, as it may for a user who waits; the time limit is what counts.
// Upstream: https://docs.openstack.org/api-ref/compute/ (servers)
import type { Clock } from '../../model/clock.ts';
import type { HttpClient } from '../../net/http.ts';
import { networkErrorKind } from '../../net/net-error.ts';
import { ApiError } from '../../openstack/api-error.ts';
import { removeOwned } from '../../openstack/owned.ts';
import { openSession, type Login, type Session } from '../../openstack/session.ts';
import type { Outcome } from './keystone.ts';

export interface BootedInstance {
  readonly login: Login;
  /** Of every one made; a number follows. */
  readonly name: string;
  readonly imageId: string;
  readonly flavorId: string;
  readonly networkId: string;
}

const LOOK_MS = 1000;
const REQUEST_MS = 10_000;

interface Server {
  readonly server: { readonly id: string; readonly status: string };
}

/** Logs in, then resolves with what makes one more instance within the deadline. */
export async function instanceBoots(
  { client, clock }: { readonly client: HttpClient; readonly clock: Clock },
  booted: BootedInstance,
): Promise<(deadlineMs: number) => Promise<Outcome>> {
  const user = await openSession(client, booted.login);
  let made = 0;
  return async (deadlineMs) => {
    made += 1;
    const name = `${booted.name}-${made}`;
    const end = clock.monotonic() + deadlineMs;
    try {
      const { server } = await user.request<Server>('compute', { ...asked(booted, name), deadlineMs });
      const outcome = await active({ user, clock, end }, server.id);
      const removal = {
        kind: 'instance',
        id: server.id,
        owner: { project: user.projectId },
        deadlineMs: REQUEST_MS,
      } as const;
      // Nobody waits for that. What is left is removed after the drill, with everything else of its name.
      void removeOwned(user, removal).catch(() => undefined);
      return outcome;
    } catch (error) {
      return error instanceof ApiError ? `http-${error.status}` : networkErrorKind(error);
    }
  };
}

function asked({ imageId, flavorId, networkId }: BootedInstance, name: string) {
  const server = { name, imageRef: imageId, flavorRef: flavorId, networks: [{ uuid: networkId }] };
  return { method: 'POST', path: '/servers', body: { server } } as const;
}

interface Waiting {
  readonly user: Session;
  readonly clock: Clock;
  /** On the monotonic clock, milliseconds. */
  readonly end: number;
}

async function active({ user, clock, end }: Waiting, id: string): Promise<Outcome> {
  while (clock.monotonic() < end) {
    // oxlint-disable-next-line no-await-in-loop
    await clock.sleep(LOOK_MS);
    // oxlint-disable-next-line no-await-in-loop
    const seen = await user
      .request<Server>('compute', { path: `/servers/${id}`, deadlineMs: REQUEST_MS })
      .catch(() => undefined);
    if (seen?.server.status === 'ACTIVE') return undefined;
    if (seen?.server.status === 'ERROR') return 'error-state';
  }
  return 'timeout';
}
