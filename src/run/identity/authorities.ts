// The CAs of components (model/authority.ts): made at first use, and renewed by the rules of the cluster's own. A renewed
// CA keeps its key and name, so that whatever it signed stays valid.
import { authoritySecrets, secretsOfAuthority } from '../../model/authority.ts';
import type { AuthorityContribution } from '../../model/authority.ts';
import type { Deployed } from '../context.ts';
import type { IdentityInput, IdentityWish, SecretReader } from './identity.ts';
import { RENEW_CA_DAYS, RENEW_DAYS, isDue } from './renewal.ts';

/** All their secrets by name. */
export async function ensureAuthorities(input: IdentityInput): Promise<ReadonlyMap<string, string>> {
  const authorities = authoritiesOf(input.deployed);
  // oxlint-disable-next-line no-await-in-loop
  for (const authority of authorities) await ensureAuthority(input, authority);
  return new Map(authorities.flatMap(secretsOfAuthority).map((name) => [name, input.keeper.get(name)]));
}

/** Those of their secrets that an apply would leave as they are. */
export function keptAuthorities(wish: IdentityWish, keeper: SecretReader): ReadonlyMap<string, string> {
  const names = authoritiesOf(wish.deployed).flatMap((authority) => {
    const stale = staleSecrets(wish, keeper, authority);
    return secretsOfAuthority(authority).filter((name) => !stale.includes(name));
  });
  return new Map(names.map((name) => [name, keeper.get(name)]));
}

export function authoritiesOf(deployed: readonly Deployed[]): readonly AuthorityContribution[] {
  return deployed.flatMap(({ component }) => component.authorities ?? []);
}

async function ensureAuthority(input: IdentityInput, authority: AuthorityContribution): Promise<void> {
  const { cluster, clock, keeper } = input;
  const names = authoritySecrets(authority);
  const stale = staleSecrets(input, keeper, authority);
  if (stale.length === 0) return;
  const { createCa, issueLeaf, renewCa } = await import('../../lib/x509.ts');
  const kept = () => ({ certificate: keeper.get(names.certificate), key: keeper.get(names.key) });
  if (stale.includes(names.certificate)) {
    const made = stale.includes(names.key)
      ? await createCa(`${cluster.name} ${authority.name} CA`, clock.now())
      : await renewCa(kept(), clock.now());
    // The key first: a run killed in between makes another pair.
    keeper.set(names.key, made.key);
    keeper.set(names.certificate, made.certificate);
  }
  if (stale.includes(names.client)) {
    const request = { commonName: authority.name, dnsNames: [authority.name], addresses: [] };
    const { certificate, key } = await issueLeaf(kept(), request, clock.now());
    keeper.set(names.client, certificate + key);
  }
}

function staleSecrets(wish: IdentityWish, keeper: SecretReader, authority: AuthorityContribution): readonly string[] {
  const { certificate, client } = authoritySecrets(authority);
  if (!keeper.has(certificate)) return secretsOfAuthority(authority);
  const renew = wish.renew.certificates;
  const due = (name: string, days: number): boolean => renew !== 'none' && isDue(keeper.get(name), days, wish.clock);
  const needsClient = authority.client === true && (!keeper.has(client) || renew === 'all' || due(client, RENEW_DAYS));
  return [...(due(certificate, RENEW_CA_DAYS) ? [certificate] : []), ...(needsClient ? [client] : [])];
}
