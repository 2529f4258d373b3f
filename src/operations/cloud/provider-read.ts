// The users and groups of single sign-on. A provider cannot be asked for them, and Keystone learns a user only at her first
// login. So those that a spec names are registered beforehand. They are never removed: a login would bring them back.
// Upstream: https://docs.openstack.org/api-ref/identity/v3/#create-user (`federated`)
import { sha256Hex } from '../../lib/hash.ts';
import { FEDERATION, federatedId } from '../../model/oidc.ts';
import type { Session } from '../../openstack/session.ts';
import type { DirectoryQuestion } from './directory-read.ts';
import type { List, RawUser } from './raw.ts';

/** Stands in for the directory's `list`. `registers`: false for a plan, which only pretends. */
export function providerList(
  { session, signal }: { readonly session: Session; readonly signal?: DirectoryQuestion['signal'] },
  list: List,
  registers: boolean,
): List {
  const pretended = new Set<string>();
  const findOrRegister = async (kind: string, query: URLSearchParams): Promise<readonly RawUser[]> => {
    const [name, domain] = [query.get('name') ?? '', query.get('domain_id') ?? ''];
    const identity = { idp_id: FEDERATION.provider, protocol_id: FEDERATION.protocol, unique_id: federatedId(name) };
    const filter = kind === 'user' ? new URLSearchParams({ domain_id: domain, ...identity }) : query;
    const found = await list<RawUser>('identity', `/${kind}s?${filter.toString()}`, `${kind}s`);
    if (found.length > 0) return found;
    if (!registers) {
      const id = sha256Hex(`${kind} ${name}`).slice(0, 32);
      pretended.add(`/groups/${id}/users`);
      return [{ id, name, domain_id: domain }];
    }
    const { idp_id, ...protocol } = identity;
    const fields = {
      name,
      domain_id: domain,
      ...(kind === 'user' && { federated: [{ idp_id, protocols: [protocol] }] }),
    };
    const call = { method: 'POST', path: `/${kind}s`, body: { [kind]: fields }, signal } as const;
    return Object.values(await session.request<Readonly<Record<string, RawUser>>>('identity', call));
  };
  return async <T>(...[service, path, key]: Parameters<List>): Promise<readonly T[]> => {
    const [, kind, query] = /^\/(user|group)s\?(.*)$/.exec(path) ?? [];
    if (kind !== undefined) return (await findOrRegister(kind, new URLSearchParams(query))) as readonly T[];
    return pretended.has(path) ? [] : list<T>(service, path, key);
  };
}
