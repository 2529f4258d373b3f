// Keystone as a user calls it: a password gives an unscoped token, which is exchanged for one in each of her projects.
// Upstream: https://docs.openstack.org/api-ref/identity/v3/#authentication-and-token-management
import type { IdleSettings, PortalProject } from '../model/portal.ts';
import type { HttpClient } from '../net/http.ts';
import { isStatus } from '../openstack/api-error.ts';
import { exchange, send } from '../openstack/session.ts';
import type { ApiCall, Service, Session } from '../openstack/session.ts';
import type { Login, Portal, ProjectToken, World } from './portal.ts';
import { Refusal } from './refusal.ts';

export interface Credentials {
  readonly user: string;
  readonly domain: string;
  readonly password: string;
}

interface Token {
  readonly user: { readonly id: string; readonly name: string };
  readonly project?: { readonly id: string; readonly name: string };
  readonly audit_ids: readonly [string];
  readonly expires_at: string;
}

/** Four silent LDAP servers take 3 s each by default. */
const DEADLINE_MS = 20_000;
/** As long as Nova's own cache trusts a token (keystonemiddleware: token_cache_time). */
const PROJECT_TOKEN_MS = 300_000;
const NAMES = new Intl.Collator('en', { numeric: true });

export async function checkPassword(portal: Portal, credentials: Credentials): Promise<Login> {
  const identity = identityOf(credentials);
  const { token, content } = await issue(portal, { identity, scope: 'unscoped' }).catch((error: unknown) => {
    throw isStatus(error, 400, 401) ? new Refusal('wrong-password') : error;
  });
  return loginWith(token, content);
}

/** An unscoped token that single sign-on has issued. */
export async function checkToken({ client, settings }: Portal, token: string): Promise<Login> {
  const call = { path: '/auth/tokens?nocatalog', headers: { 'x-subject-token': token }, deadlineMs: DEADLINE_MS };
  const endpoint = { service: 'identity', root: settings.api.identity, token } as const;
  const { token: content } = await send<{ readonly token: Token }>(client, endpoint, call);
  if (content.project !== undefined || !('OS-FEDERATION' in content.user)) throw new Refusal('bad-request');
  return loginWith(token, content);
}

/** The enabled projects in which the user has a role, sorted by name. */
export async function projectsOf(portal: Portal, login: Login): Promise<readonly PortalProject[]> {
  type Answer = { readonly projects: readonly (PortalProject & { readonly enabled: boolean })[] };
  const { projects } = await ask<Answer>(portal, login, { path: '/auth/projects' }).catch((error: unknown) => {
    throw isStatus(error, 401) ? new Refusal('logged-out') : error;
  });
  return projects
    .filter(({ enabled }) => enabled)
    .map(({ id, name }) => ({ id, name }))
    .toSorted(byName);
}

export async function projectToken(portal: Portal, login: Login, project: string): Promise<ProjectToken> {
  const known = portal.projectTokens.get(cacheKey(login, project));
  if (known !== undefined) return known;
  const auth = { identity: { methods: ['token'], token: { id: login.token } }, scope: { project: { id: project } } };
  const issued = portal.userShares(login.user.id, async () => issue(portal, auth));
  const { token, content } = await issued.catch(async (error: unknown) => {
    if (!isStatus(error, 401, 404)) throw error;
    // Either the project is not hers, or her token was revoked, which this call finds out.
    await projectsOf(portal, login);
    throw new Refusal('not-found');
  });
  const scoped = { token, projectName: content.project?.name ?? '' };
  portal.projectTokens.set(cacheKey(login, project), scoped, portal.clock.now() + PROJECT_TOKEN_MS);
  return scoped;
}

export function forgetProjectToken(portal: Portal, login: Login, project: string): void {
  portal.projectTokens.forget(cacheKey(login, project));
}

export async function revoke(portal: Portal, login: Login): Promise<void> {
  await ask(portal, login, { method: 'DELETE', path: '/auth/tokens', headers: { 'x-subject-token': login.token } });
}

/** For `stop-idle`: its service account, with Nova only. */
export async function serviceSession(settings: IdleSettings, { client }: World): Promise<Session> {
  const { project, ...account } = settings.account;
  const scope = { project: { name: project, domain: { name: 'Default' } } };
  const identity = identityOf({ ...account, domain: 'Default' });
  const { token, content } = await issue({ client, settings }, { identity, scope });
  return {
    projectId: content.project?.id ?? '',
    userId: content.user.id,
    has: (service) => service === 'compute',
    request: async <T>(service: Service, call: ApiCall) =>
      send<T>(client, { service, root: settings.api.compute, token }, call),
  };
}

export function byName(a: { readonly name: string }, b: { readonly name: string }): number {
  return NAMES.compare(a.name, b.name);
}

function loginWith(token: string, { user: { id, name }, audit_ids, expires_at }: Token): Login {
  return { token, user: { id, name, session: audit_ids[0], expires: Date.parse(expires_at) } };
}

function identityOf({ user, domain, password }: Credentials): unknown {
  return { methods: ['password'], password: { user: { name: user, domain: { name: domain }, password } } };
}

function cacheKey({ user }: Login, project: string): string {
  return `${user.session}/${project}`;
}

async function ask<T>({ client, settings, userShares }: Portal, { token, user }: Login, call: ApiCall): Promise<T> {
  const endpoint = { service: 'identity', root: settings.api.identity, token } as const;
  return userShares(user.id, async () => send<T>(client, endpoint, { deadlineMs: DEADLINE_MS, ...call }));
}

async function issue(
  { client, settings }: { readonly client: HttpClient; readonly settings: Pick<IdleSettings, 'api'> },
  auth: unknown,
): Promise<{ token: string; content: Token }> {
  const answer = await exchange(client, 'identity POST /auth/tokens', {
    method: 'POST',
    url: `${settings.api.identity}/auth/tokens?nocatalog`,
    headers: { 'content-type': 'application/json', accept: 'application/json' },
    body: JSON.stringify({ auth }),
    deadlineMs: DEADLINE_MS,
  });
  const token = answer.headers['x-subject-token'];
  if (token === undefined) throw new Error('identity POST /auth/tokens: the answer has no token');
  return { token, content: (JSON.parse(answer.body) as { readonly token: Token }).token };
}
