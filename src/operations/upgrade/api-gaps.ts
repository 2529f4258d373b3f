// Asks each API through its VIP while something else runs, and reports the longest time between two answers.
import type { Service } from '../../openstack/session.ts';
import type { Run } from '../../run/run.ts';
import { cloudAccessOf } from '../cloud/cloud-objects.ts';
import { KeptSession } from '../cloud/kept-session.ts';

/** Seconds, by API. */
export type Gaps = Readonly<Record<string, number>>;

/** Each reads the service's database. */
const PATHS: readonly (readonly [service: string, api: Service, path: string])[] = [
  ['keystone', 'identity', '/regions'],
  ['nova', 'compute', '/servers?limit=1'],
  ['neutron', 'network', '/networks?limit=1'],
  ['glance', 'image', '/images?limit=1'],
  ['cinder', 'volume', '/volumes?limit=1'],
  ['placement', 'placement', '/resource_providers?name=none'],
];
const PAUSE_MS = 1000;
const DEADLINE_MS = 30_000;

export async function withApiGaps(run: Run, act: () => Promise<void>): Promise<Gaps> {
  const access = cloudAccessOf(run);
  const { clock } = run.engine;
  const kept = access && new KeptSession(access);
  const over = new AbortController();
  const watch = async ([, api, path]: (typeof PATHS)[number]): Promise<readonly [string, number]> => {
    let [asked, longest] = [clock.monotonic(), 0];
    while (!over.signal.aborted) {
      const call = { path, deadlineMs: DEADLINE_MS };
      // oxlint-disable-next-line no-await-in-loop
      const answered = await kept
        ?.loggedIn(async (session) => session.request(api, call))
        .then(
          () => true,
          () => false,
        );
      longest = Math.max(longest, clock.monotonic() - asked);
      // oxlint-disable-next-line no-await-in-loop
      await clock.sleep(PAUSE_MS, over.signal).catch(() => undefined);
      if (answered === true) asked = clock.monotonic();
    }
    return [api, Math.round(longest / 100) / 10];
  };
  const watching = Promise.all(PATHS.filter(([service]) => service in run.input.cluster.services).map(watch));
  try {
    await act();
  } finally {
    over.abort();
    await watching;
    await kept?.close();
  }
  return Object.fromEntries(await watching);
}
