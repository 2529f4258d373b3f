// Log-in and log-out. The session cookie holds the user's Keystone token, sealed, and ends with it or with the browser.
// A second cookie marks a browser from which an account has logged in before. That browser has its own count of wrong passwords,
// so a classmate cannot lock it out: https://owasp.org/www-community/Slow_Down_Online_Guessing_Attacks_with_Device_Cookies
import type { IncomingMessage } from 'node:http';
import type { PortalSession } from '../model/portal.ts';
import { json } from './answer.ts';
import type { Answer } from './answer.ts';
import { MOST_GUESSES, accountKey } from './guesses.ts';
import { reasonOf } from './journal.ts';
import { checkPassword, checkToken, revoke } from './keystone.ts';
import type { Credentials } from './keystone.ts';
import type { LogInResult } from './metrics.ts';
import { endEverywhere, guessesEverywhere } from './peers.ts';
import { secondsLeft } from './portal.ts';
import type { Login, Portal } from './portal.ts';
import { Refusal, refusalFor } from './refusal.ts';
import { bodyOf, clientAddress, cookieOf } from './request.ts';

const SESSION_COOKIE = '__Host-session';
const DEVICE_COOKIE = '__Host-device';
const ATTRIBUTES = 'Path=/; Secure; HttpOnly; SameSite=Strict';
const DEVICE_SECONDS = 180 * 86_400;
/** Keystone's limit for a user name. */
const LONGEST_NAME = 255;
const RESULTS: Readonly<Record<string, LogInResult>> = {
  'wrong-password': 'wrong',
  'too-many-guesses': 'limited',
  'too-many-logins': 'limited',
};

interface Device {
  /** Exact, because two accounts can share an `accountKey`. */
  readonly account: string;
  readonly id: string;
}

export function loginOf(portal: Portal, request: IncomingMessage): Login | undefined {
  const login = portal.sealer.open('session', cookieOf(request, SESSION_COOKIE)) as Login | undefined;
  return login === undefined || portal.ended.get(login.user.session) ? undefined : login;
}

export function requireLogin(portal: Portal, request: IncomingMessage): Login {
  const login = loginOf(portal, request);
  if (login === undefined) throw new Refusal('logged-out');
  return login;
}

export function sessionDocument(portal: Portal, login: Login | undefined): PortalSession {
  const { domains, consoles, singleSignOn } = portal.settings;
  const user = login && { name: login.user.name, secondsLeft: secondsLeft(portal, login.user) };
  return {
    domains,
    hasViewer: consoles.spice.length > 0,
    ...(singleSignOn !== undefined && { singleSignOn }),
    ...(user && { user }),
  };
}

export async function logIn(portal: Portal, request: IncomingMessage): Promise<Answer> {
  const credentials = credentialsIn(await bodyOf(request, 8192), portal.settings.domains);
  const { user, domain } = credentials;
  const account = `${domain}/${user}`;
  const known = portal.sealer.open('device', cookieOf(request, DEVICE_COOKIE)) as Device | undefined;
  const device = known?.account === account ? known : undefined;
  const record = (result: LogInResult, reason?: string): void => {
    portal.metrics.loggedIn(result);
    portal.journal('login', { result, user, domain, client: clientAddress(request), reason });
  };
  try {
    const key = device?.id ?? accountKey(domain, user);
    // Not by device: an account can get any number of those.
    const share = device?.account ?? clientAddress(request);
    const login = await attempt(portal, { key, share, credentials, request });
    record('ok');
    const cookies = cookiesFor(portal, login, device ?? { account, id: login.user.session });
    return json(200, sessionDocument(portal, login), { 'set-cookie': cookies });
  } catch (error) {
    const { code, status } = refusalFor(error);
    const result = RESULTS[code] ?? 'error';
    record(result, result === 'error' ? reasonOf(error) : undefined);
    return json(status, { error: code });
  }
}

/** The end of a single sign-on. A failure leads back to the login page. */
export async function logInWithToken(portal: Portal, request: IncomingMessage): Promise<Answer> {
  const token = new URLSearchParams(await bodyOf(request, 8192)).get('token') ?? '';
  if (portal.settings.singleSignOn === undefined || !/^[\w=-]+$/.test(token)) throw new Refusal('bad-request');
  const client = clientAddress(request);
  try {
    const login = await portal.loginShares(client, async () => checkToken(portal, token));
    portal.metrics.loggedIn('ok');
    portal.journal('login', { result: 'ok', user: login.user.name, method: 'sso', client });
    return { status: 303, headers: { location: '/', 'set-cookie': sessionCookie(portal, login) } };
  } catch (error) {
    portal.metrics.loggedIn('error');
    portal.journal('login', { result: 'error', method: 'sso', client, reason: reasonOf(error) });
    return { status: 303, headers: { location: '/?failed' } };
  }
}

export async function logOut(portal: Portal, request: IncomingMessage): Promise<Answer> {
  const login = loginOf(portal, request);
  if (login !== undefined) {
    const { name, session, expires } = login.user;
    await endEverywhere(portal, { session, expires });
    portal.journal('logout', { user: name, client: clientAddress(request) });
    // Not awaited: the cookie must leave a shared computer also while Keystone is silent.
    revoke(portal, login).catch((error: unknown) =>
      portal.journal('revoke-failed', { user: name, reason: reasonOf(error) }),
    );
  }
  return json(200, sessionDocument(portal, undefined), {
    'set-cookie': `${SESSION_COOKIE}=; ${ATTRIBUTES}; Max-Age=0`,
  });
}

function credentialsIn(body: string, domains: readonly string[]): Credentials {
  try {
    const { user, password, domain = domains[0] } = JSON.parse(body) as Readonly<Record<string, unknown>>;
    const isValid = isText(user) && user.length <= LONGEST_NAME && isText(password) && isText(domain);
    if (isValid && domains.includes(domain)) return { user: user.trim(), password, domain };
  } catch {
    // Refused below. The parser's message could quote the password.
  }
  throw new Refusal('bad-request');
}

/** An LDAP bind with an empty password is anonymous and succeeds, and Keystone fails on half a surrogate pair. */
function isText(value: unknown): value is string {
  return typeof value === 'string' && /^\P{Cs}+$/u.test(value);
}

interface Attempt {
  readonly key: string;
  readonly share: string;
  readonly credentials: Credentials;
  readonly request: IncomingMessage;
}

async function attempt(portal: Portal, { key, share, credentials, request }: Attempt): Promise<Login> {
  const withdraw = portal.guesses.begin(key);
  try {
    if ((await guessesEverywhere(portal, key)) > MOST_GUESSES) throw new Refusal('too-many-guesses');
    const check = async (): Promise<Login> => {
      if (request.socket.destroyed) throw new Error('the client gave up while other passwords were checked');
      return checkPassword(portal, credentials);
    };
    const login = await portal.loginShares(share, async () => portal.passwordChecks(check));
    withdraw();
    return login;
  } catch (error) {
    if (refusalFor(error).code !== 'wrong-password') withdraw();
    throw error;
  }
}

function cookiesFor(portal: Portal, login: Login, device: Device): string[] {
  const mark = portal.sealer.seal('device', device, portal.clock.now() + DEVICE_SECONDS * 1000);
  return [sessionCookie(portal, login), `${DEVICE_COOKIE}=${mark}; ${ATTRIBUTES}; Max-Age=${DEVICE_SECONDS}`];
}

function sessionCookie({ sealer }: Portal, login: Login): string {
  return `${SESSION_COOKIE}=${sealer.seal('session', login, login.user.expires)}; ${ATTRIBUTES}`;
}
