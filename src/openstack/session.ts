// A log-in to the cloud as a user of it has one: a token for a project, the catalogue that came with it, and requests
// to the services it lists, through the public endpoints. Every request has a deadline and a connection of its own.
// Anything but 2xx rejects with ApiError; no answer rejects with a sentence that names service and address.
// A token that has expired or was revoked is replaced by logging in again, once per request.
// Upstream: https://docs.openstack.org/api-ref/identity/v3/ (password authentication, catalogue)
import { RESELLER_ROLE } from '../model/object-store.ts';
import type { HttpAnswer, HttpClient, HttpRequest } from '../net/http.ts';
import { networkErrorKind } from '../net/net-error.ts';
import { ApiError, isStatus } from './api-error.ts';

interface Place {
  /** `https://cloud.example.org:5000/v3` */
  readonly url: string;
  /** The only one, when it is not said. */
  readonly region?: string;
}

export interface Login extends Place {
  readonly user: string;
  /** Default unless given. */
  readonly domain?: string;
  readonly password: string;
  /** By name, or by id where the project's name is not yet known to be unique. */
  readonly project: { readonly name: string; readonly domain?: string } | { readonly id: string };
}

/** It is for one project, and leads to no other. */
export interface CredentialLogin extends Place {
  readonly applicationCredential: { readonly id: string; readonly secret: string };
}

/** Service types by the word used here; the first that the catalogue has is taken. */
const TYPES = {
  identity: ['identity'],
  compute: ['compute'],
  placement: ['placement'],
  network: ['network'],
  image: ['image'],
  volume: ['volumev3', 'block-storage'],
  orchestration: ['orchestration'],
  object: ['object-store'],
  metric: ['metric'],
  alarming: ['alarming'],
  'load-balancer': ['load-balancer'],
  'key-manager': ['key-manager'],
} as const;

export type Service = keyof typeof TYPES;

export interface ApiCall {
  readonly method?: HttpRequest['method'];
  /** Below the service's versioned root: `/servers`. */
  readonly path: string;
  /** In the object store: the project whose account is meant, if not the session's own. */
  readonly account?: string;
  /** Sent as JSON. */
  readonly body?: unknown;
  readonly bodyFile?: string;
  readonly progress?: HttpRequest['progress'];
  readonly headers?: Readonly<Record<string, string>>;
  /** Microversion: `2.90`. */
  readonly version?: string;
  readonly deadlineMs?: number;
  readonly signal?: AbortSignal | undefined;
}

export interface Session {
  readonly projectId: string;
  readonly userId: string;
  /** It may open the object store's accounts of other projects. */
  readonly opensAccounts?: boolean;
  has(service: Service): boolean;
  /** The parsed body; undefined when there is none. For HEAD, the headers. */
  request<T>(service: Service, call: ApiCall): Promise<T>;
}

const DEADLINE_MS = 60_000;

interface TokenBody {
  readonly token: {
    readonly user: { readonly id: string; readonly name: string };
    readonly project: { readonly id: string };
    readonly roles: readonly { readonly name: string }[];
    readonly catalog: readonly {
      readonly type: string;
      readonly endpoints: readonly { readonly interface: string; readonly region: string; readonly url: string }[];
    }[];
  };
}

export async function openSession(
  client: HttpClient,
  login: Login | CredentialLogin,
  signal?: AbortSignal,
): Promise<Session> {
  const { token: first, content } = await issueToken(client, login, signal);
  const roots = rootsOf(content, login);
  // By id: the project may be renamed meanwhile.
  const again = 'project' in login ? { ...login, project: { id: content.project.id } } : login;
  let token = first;
  const renew = async (call: ApiCall): Promise<void> => {
    ({ token } = await issueToken(client, again, call.signal));
  };
  return {
    projectId: content.project.id,
    userId: content.user.id,
    opensAccounts:
      roots.get('object')?.endsWith(content.project.id) === true &&
      content.roles.some(({ name }) => name === RESELLER_ROLE),
    has: (service) => roots.has(service),
    request: async <T>(service: Service, call: ApiCall): Promise<T> => {
      const own = roots.get(service);
      if (own === undefined) throw new Error(`the catalogue has no public endpoint of ${TYPES[service].join(' or ')}`);
      const root = call.account === undefined ? own : own.replace(content.project.id, call.account);
      // A server that refuses an upload may close the connection before its 401 can be read.
      if (call.bodyFile !== undefined) await renew(call);
      const used = token;
      try {
        return await send<T>(client, { service, root, token }, call);
      } catch (error) {
        if (!isStatus(error, 401)) throw error;
        if (token === used) await renew(call);
        return send<T>(client, { service, root, token }, call);
      }
    },
  };
}

interface Endpoint {
  readonly service: Service;
  readonly root: string;
  readonly token: string;
}

export async function send<T>(client: HttpClient, { service, root, token }: Endpoint, call: ApiCall): Promise<T> {
  const sent = await exchange(client, `${service} ${call.method ?? 'GET'} ${call.path.split('?')[0]}`, {
    method: call.method ?? 'GET',
    url: `${root}${call.path}`,
    headers: {
      accept: 'application/json',
      ...contentType(call),
      ...version(service, call),
      ...call.headers,
      'x-auth-token': token,
    },
    ...(call.body === undefined ? {} : { body: JSON.stringify(call.body) }),
    ...(call.bodyFile === undefined ? {} : { bodyFile: call.bodyFile, progress: call.progress }),
    deadlineMs: call.deadlineMs ?? DEADLINE_MS,
    signal: call.signal,
  });
  if (call.method === 'HEAD') return sent.headers as T;
  return (sent.body === '' ? undefined : JSON.parse(sent.body)) as T;
}

/** His name as Keystone writes it, and his roles in the project, with those that they imply. */
export async function whoIs(
  client: HttpClient,
  login: Login,
  signal?: AbortSignal,
): Promise<{ readonly name: string; readonly roles: readonly string[] }> {
  const { user, roles } = (await issueToken(client, login, signal)).content;
  return { name: user.name, roles: roles.map(({ name }) => name) };
}

async function issueToken(client: HttpClient, login: Login | CredentialLogin, signal: AbortSignal | undefined) {
  const answer = await exchange(client, `identity ${login.url}`, {
    method: 'POST',
    url: `${login.url}/auth/tokens`,
    headers: { 'content-type': 'application/json', accept: 'application/json' },
    body: JSON.stringify({
      auth: 'applicationCredential' in login ? credentialRequest(login) : passwordRequest(login),
    }),
    deadlineMs: DEADLINE_MS,
    signal,
  });
  const token = answer.headers['x-subject-token'];
  if (token === undefined) throw new Error(`identity ${login.url}: the answer has no token`);
  return { token, content: (JSON.parse(answer.body) as TokenBody).token };
}

export async function exchange(client: HttpClient, what: string, request: HttpRequest): Promise<HttpAnswer> {
  let answer: HttpAnswer;
  try {
    answer = await client.request(request);
  } catch (cause) {
    request.signal?.throwIfAborted();
    throw new Error(`${what}: no answer from ${new URL(request.url).host}: ${networkErrorKind(cause)}`, { cause });
  }
  if (answer.status < 200 || answer.status > 299) throw new ApiError(what, answer);
  return answer;
}

function passwordRequest({ user, domain = 'Default', password, project }: Login): unknown {
  const scope =
    'id' in project ? { id: project.id } : { name: project.name, domain: { name: project.domain ?? 'Default' } };
  return {
    identity: { methods: ['password'], password: { user: { name: user, domain: { name: domain }, password } } },
    scope: { project: scope },
  };
}

function credentialRequest({ applicationCredential }: CredentialLogin): unknown {
  return { identity: { methods: ['application_credential'], application_credential: applicationCredential } };
}

function rootsOf({ catalog, project }: TokenBody['token'], { region }: Place): ReadonlyMap<Service, string> {
  const roots = new Map<Service, string>();
  for (const service of Object.keys(TYPES) as readonly Service[]) {
    const entry = TYPES[service].map((type) => catalog.find((each) => each.type === type)).find((each) => each);
    const url = entry?.endpoints.find(
      (each) => each.interface === 'public' && (region ?? each.region) === each.region,
    )?.url;
    if (url !== undefined) roots.set(service, rootOf(service, url.replace(/\/+$/, ''), project.id));
  }
  return roots;
}

/** Catalogues name the unversioned root of some services, and leave the project out where it is optional. */
function rootOf(service: Service, url: string, projectId: string): string {
  const wanted: Partial<Record<Service, string>> = {
    identity: '/v3',
    network: '/v2.0',
    image: '/v2',
    compute: '/v2.1',
    placement: '',
    metric: '',
    alarming: '',
    'load-balancer': '/v2',
    'key-manager': '/v1',
  };
  const suffix = wanted[service];
  // Swift's ends in the project's account, `AUTH_<id>`.
  if (service === 'object') return url;
  if (suffix !== undefined) return /\/v[\d.]+(\/|$)/.test(url) ? url : `${url}${suffix}`;
  return url.endsWith(`/${projectId}`) ? url : `${url}/${projectId}`;
}

function contentType({ body, bodyFile }: ApiCall): Readonly<Record<string, string>> {
  if (bodyFile !== undefined) return { 'content-type': 'application/octet-stream' };
  return body === undefined ? {} : { 'content-type': 'application/json' };
}

function version(service: Service, call: ApiCall): Readonly<Record<string, string>> {
  return call.version === undefined ? {} : { 'openstack-api-version': `${service} ${call.version}` };
}
