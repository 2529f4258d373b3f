// The desktop portal as a browser uses it: log in, list the desktops, open a screen with the cookie (model/portal.ts).
import { PORTAL_ROUTES, desktopPath } from '../model/portal.ts';
import type { Desktop, DesktopList, DesktopRef } from '../model/portal.ts';
import type { Clock } from '../model/clock.ts';
import { httpClient } from './http.ts';
import type { HttpClient, HttpRequest, HttpTrust } from './http.ts';
import { openScreen } from './rfb.ts';
import type { Screen } from './rfb.ts';

export interface PortalAccess {
  /** `https://desk.example.org` */
  readonly origin: string;
  readonly trust: HttpTrust;
}

export interface PortalLogin extends PortalAccess {
  readonly user: string;
  readonly password: string;
  /** Unless given, each request has a connection of its own. */
  readonly client?: HttpClient;
}

export interface PortalVisit {
  desktops(): Promise<readonly Desktop[]>;
  desktop(desktop: DesktopRef): Promise<Desktop>;
  screen(desktop: DesktopRef): Screen;
}

/** As long as the page waits for a log-in. */
const DEADLINE_MS = 60_000;

/** Of a user in the domain Default. */
export async function logInToPortal(login: PortalLogin, clock: Clock, signal?: AbortSignal): Promise<PortalVisit> {
  const { origin, trust, user, password } = login;
  const client = login.client ?? httpClient({ clock, connection: 'fresh', trust });
  const ask = async (path: string, request: Pick<HttpRequest, 'method' | 'headers' | 'body'>) => {
    const answer = await client.request({ ...request, url: origin + path, deadlineMs: DEADLINE_MS, signal });
    if (answer.status !== 200) throw new Error(`${origin}${path} answered ${answer.status}`);
    return answer;
  };
  const { setCookies = [] } = await ask(PORTAL_ROUTES.logIn, {
    method: 'POST',
    headers: { origin, 'content-type': 'application/json' },
    body: JSON.stringify({ user, password, domain: 'Default' }),
  });
  const headers = { origin, cookie: setCookies.map((cookie) => cookie.split(';')[0]).join('; ') };
  return {
    desktops: async () => {
      const { body } = await ask(PORTAL_ROUTES.desktops, { method: 'GET', headers });
      return (JSON.parse(body) as DesktopList).desktops;
    },
    desktop: async (ref) => JSON.parse((await ask(desktopPath(ref), { method: 'GET', headers })).body) as Desktop,
    screen: (desktop) =>
      openScreen({ url: origin.replace(/^http/, 'ws') + desktopPath(desktop, 'screen'), headers, trust }),
  };
}
