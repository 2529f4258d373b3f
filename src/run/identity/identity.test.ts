// Certificates as they are issued, keys as they are rotated, and what of both is renewed when.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { COMPONENTS } from '../../components/registry.gen.ts';
import { leafFacts } from '../../lib/certificate-facts.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import { parseRing } from '../../lib/key-ring.ts';
import { systemRandom } from '../../lib/system-random.ts';
import { openSecrets } from '../../store/secrets.ts';
import type { Secrets } from '../../store/secrets.ts';
import type { Identity } from '../context.ts';
import { clusterComponents } from '../desired.ts';
import { NO_RENEWAL, WHAT_IS_DUE, ensureIdentity, keptIdentity } from './identity.ts';
import type { IdentityWish, Renewals } from './identity.ts';
import { settleRings } from './key-rings.ts';
import { lifetimes } from './lifetimes.ts';

const DAY_MS = 86_400_000;
const cluster = sampleCluster();
const deployed = clusterComponents(cluster, COMPONENTS);
const clock = fakeClock();
const folder = mkdtempSync(join(tmpdir(), 'hastack-identity-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

let count = 0;
async function newKeeper(): Promise<Secrets> {
  count += 1;
  const files = { secrets: join(folder, `${count}.yaml`), identity: join(folder, 'identity.txt') };
  return openSecrets({ ...files, recipients: [], random: systemRandom });
}

const wish = (renew: Renewals, days = 0): IdentityWish => ({
  cluster,
  deployed,
  renew,
  clock: { now: () => clock.now() + days * DAY_MS },
});
/** As after an apply that reached all hosts. */
const settle = (own: Secrets, days: number) => settleRings(wish(NO_RENEWAL, days), own);

let keeper: Secrets;
let identity: Identity;

beforeAll(async () => {
  keeper = await newKeeper();
  identity = await ensureIdentity({ ...wish(WHAT_IS_DUE), keeper });
});

describe('names in certificates', () => {
  const namesOf = (key: string) => leafFacts(identity.certificates.get(key)?.certificate ?? '');

  it('are those of the member alone', () => {
    expect(namesOf('ctl2/galera').dnsNames).toEqual(['ctl2']);
  });

  // Clients of oslo.messaging look for the first broker they tried in the certificate of every other one.
  it('are those of all members for brokers', () => {
    const { dnsNames, addresses } = namesOf('ctl2/rabbitmq');
    expect(dnsNames.toSorted()).toEqual(['ctl1', 'ctl2', 'ctl3']);
    expect(addresses.toSorted()).toEqual(['10.10.10.11', '10.10.10.12', '10.10.10.13']);
  });
});

describe('certificates', () => {
  const texts = ({ certificates }: Identity) => [...certificates.values()].map(({ certificate }) => certificate);

  it('stay until they are due, and are renewed only by who deploys the whole cluster', async () => {
    expect(texts(await ensureIdentity({ ...wish(WHAT_IS_DUE, 730), keeper }))).toEqual(texts(identity));
    expect(texts(await ensureIdentity({ ...wish(NO_RENEWAL, 740), keeper }))).toEqual(texts(identity));
    expect(texts(keptIdentity(wish(WHAT_IS_DUE, 740), keeper)).join('')).toContain('certificate galera of ctl1');
    const renewed = await ensureIdentity({ ...wish(WHAT_IS_DUE, 740), keeper });
    expect(texts(renewed).filter((text) => texts(identity).includes(text))).toEqual([]);
    expect(renewed.caCertificate).toBe(identity.caCertificate);
    expect(texts(await ensureIdentity({ ...wish(WHAT_IS_DUE, 741), keeper }))).toEqual(texts(renewed));
  });
});

describe('the CA', () => {
  const endOf = ({ caCertificate }: Identity) => leafFacts(caCertificate).notAfter;

  it('is renewed three years before its end, with the same key', async () => {
    const own = await newKeeper();
    const first = await ensureIdentity({ ...wish(WHAT_IS_DUE), keeper: own });
    const key = own.get('ca/key');
    const later = await ensureIdentity({ ...wish(WHAT_IS_DUE, 2554), keeper: own });
    expect(later.caCertificate).toBe(first.caCertificate);
    expect(keptIdentity(wish(WHAT_IS_DUE, 2556), own).caCertificate).toBe('CA\n');
    expect((await ensureIdentity({ ...wish(NO_RENEWAL, 2556), keeper: own })).caCertificate).toBe(first.caCertificate);
    const renewed = await ensureIdentity({ ...wish(WHAT_IS_DUE, 2556), keeper: own });
    expect(endOf(renewed) - endOf(first)).toBe(2556 * DAY_MS);
    expect(own.get('ca/key')).toBe(key);
  });
});

describe('until when all of it lasts', () => {
  const soon = (own: Secrets, days: number) =>
    lifetimes({ input: wish(NO_RENEWAL, days), deployed, secrets: own })
      .filter((each) => each.soon)
      .map(({ name }) => name);

  it('is told as soon as an apply would renew it', async () => {
    const own = await newKeeper();
    await ensureIdentity({ ...wish(WHAT_IS_DUE), keeper: own });
    expect(soon(own, 1)).toEqual(['token-keys']);
    settle(own, 1);
    expect(soon(own, 2)).toEqual([]);
    expect(soon(own, 92)).toEqual(['token-keys']);
    expect(soon(own, 736)).toEqual(['certificates', 'token-keys']);
    expect(soon(own, 2556)).toEqual(['certificates', 'ca', 'token-keys']);
  });
});

describe('keys that sign tokens', () => {
  const SECRET = 'keystone/fernet-keys';
  const ringOf = ({ secrets }: Identity) => parseRing(secrets.get(SECRET) ?? '');
  const keysOf = (from: Identity) => ringOf(from).keys.map(({ key }) => key);

  it('are those of a state that kept them one by one, and are rotated like others', async () => {
    const own = await newKeeper();
    own.set('keystone/fernet/0', 'next');
    own.set('keystone/fernet/1', 'signs');
    expect(keysOf(keptIdentity(wish(WHAT_IS_DUE, 500), own))).toEqual(['next', 'signs']);
    expect(keysOf(await ensureIdentity({ ...wish(WHAT_IS_DUE, 500), keeper: own }))).toEqual(['next', 'signs']);
    settle(own, 500);
    const [fresh, ...others] = keysOf(
      await ensureIdentity({ ...wish({ certificates: 'none', keys: 'all' }, 501), keeper: own }),
    );
    expect(others).toEqual(['signs', 'next']);
    expect(fresh).toMatch(/^[\w-]{43}=$/);
  });

  it('are rotated when they are due and on all hosts, and once only', async () => {
    const own = await newKeeper();
    const first = keysOf(await ensureIdentity({ ...wish(WHAT_IS_DUE), keeper: own }));
    // Never known to be everywhere.
    expect(keysOf(await ensureIdentity({ ...wish(WHAT_IS_DUE, 200), keeper: own }))).toEqual(first);
    settle(own, 200);
    expect(keysOf(await ensureIdentity({ ...wish(WHAT_IS_DUE, 289), keeper: own }))).toEqual(first);
    expect(keysOf(await ensureIdentity({ ...wish(NO_RENEWAL, 291), keeper: own }))).toEqual(first);
    const planned = ringOf(keptIdentity(wish(WHAT_IS_DUE, 291), own)).keys.map(({ number }) => number);
    const second = await ensureIdentity({ ...wish(WHAT_IS_DUE, 291), keeper: own });
    expect(ringOf(second).keys.map(({ number }) => number)).toEqual(planned);
    expect(keysOf(second)).toHaveLength(3);
    expect(keysOf(await ensureIdentity({ ...wish(WHAT_IS_DUE, 600), keeper: own }))).toEqual(keysOf(second));
  });
});
