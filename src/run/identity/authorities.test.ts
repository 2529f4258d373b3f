// The CAs of amphorae: who trusts whom, which key reaches hosts, and what is renewed when.
import { X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { COMPONENTS } from '../../components/registry.gen.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import { checkSpec, requireCluster } from '../../spec/check.ts';
import { openSecrets } from '../../store/secrets.ts';
import type { Identity } from '../context.ts';
import { clusterComponents, desiredState } from '../desired.ts';
import { NO_RENEWAL, WHAT_IS_DUE, ensureIdentity, keptIdentity } from './identity.ts';
import type { Renewals } from './identity.ts';

const SPEC = new URL('../../../test/real/specs/amphora.yaml', import.meta.url);
const cluster = requireCluster(checkSpec(readFileSync(SPEC, 'utf8'), 'amphora.yaml'));
const deployed = clusterComponents(cluster, COMPONENTS);
const folder = mkdtempSync(join(tmpdir(), 'hastack-authorities-'));
afterAll(() => rmSync(folder, { recursive: true }));

const wish = (renew: Renewals, days: number) => ({
  cluster,
  deployed,
  renew,
  clock: { now: () => fakeClock().now() + days * 86_400_000 },
});

async function deploy(name: string) {
  const files = { secrets: join(folder, `${name}.yaml`), identity: join(folder, 'identity.txt') };
  const keeper = await openSecrets({ ...files, recipients: [], random: systemRandom });
  const apply = async (renew: Renewals, days: number) => ensureIdentity({ ...wish(renew, days), keeper });
  return { keeper, apply, first: await apply(WHAT_IS_DUE, 0) };
}

const pem = ({ secrets }: Identity, name: string): string => secrets.get(`authority/amphora-${name}`) ?? '';
const signs = (ca: string, leaf: string) => new X509Certificate(leaf).verify(new X509Certificate(ca).publicKey);
const changed = (before: Identity, after: Identity) =>
  [...after.secrets].flatMap(([name, value]) =>
    name.startsWith('authority/') && before.secrets.get(name) !== value ? [name.slice('authority/'.length)] : [],
  );

it('keeps three CAs apart, and gives hosts the key of the server CA alone', async () => {
  const { first } = await deploy('apart');
  const authorities = [pem(first, 'client/certificate'), pem(first, 'server/certificate'), first.caCertificate];
  expect(authorities.map((ca) => signs(ca, pem(first, 'client/client')))).toEqual([true, false, false]);
  const onHosts = JSON.stringify(desiredState(cluster, deployed, first), (_key, value: unknown) =>
    value instanceof Map ? [...value] : value,
  );
  const isThere = (name: string) => onHosts.includes(JSON.stringify(pem(first, name)));
  expect([isThere('server/key'), isThere('client/key')]).toEqual([true, false]);
});

it.each([
  { days: 700, renew: WHAT_IS_DUE, renewed: [] },
  { days: 800, renew: NO_RENEWAL, renewed: [] },
  { days: 800, renew: WHAT_IS_DUE, renewed: ['amphora-client/client'] },
  { days: 1, renew: { certificates: 'all', keys: 'none' } as const, renewed: ['amphora-client/client'] },
  {
    days: 2600,
    renew: WHAT_IS_DUE,
    renewed: ['amphora-server/certificate', 'amphora-client/certificate', 'amphora-client/client'],
  },
])('after $days days, $renew.certificates renews $renewed, as plan says', async ({ days, renew, renewed }) => {
  const { keeper, apply, first } = await deploy(`${days}-${renew.certificates}`);
  expect(changed(first, keptIdentity(wish(renew, days), keeper))).toEqual(renewed);
  const later = await apply(renew, days);
  expect(changed(first, later)).toEqual(renewed);
  // A running amphora has the client CA of the day it was created.
  expect(signs(pem(first, 'client/certificate'), pem(later, 'client/client'))).toBe(true);
});
