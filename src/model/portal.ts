// The contract of the desktop portal (src/portal): its settings, the marks of a desktop in Nova, its routes and its metrics.
// A component installs `#bundles/portal` as a .cjs file and runs `node FILE serve SETTINGS`, and for idle desktops
// `node FILE stop-idle SETTINGS`. Both log to standard output, write no file and end on SIGTERM.

export const PORTAL_PORTS = {
  /** Pages, screens and the SPICE tunnel: plain HTTP/1.1 from the edge, whose X-Forwarded-For is trusted. */
  edge: 8590,
  /** /metrics, and questions from other portals. The edge must not lead here. */
  internal: 8591,
} as const;

export interface Listener {
  readonly address: string;
  readonly port: number;
}

/** `name` is the host's name in Nova. A connection to `port` must be accepted or refused, not dropped by a firewall. */
export interface ComputeHost extends Listener {
  readonly name: string;
}

interface SharedSettings {
  /** At least 32 random characters, the same on all portals. Changing it logs everyone out. */
  readonly secret: string;
  /** Versioned roots, such as `https://10.10.10.10:8774/v2.1`. `volume` ends in `/v3`, and is absent without Cinder. */
  readonly api: { readonly identity: string; readonly compute: string; readonly volume?: string };
  /** PEM file of the CA of these APIs; absent for the system's CAs. */
  readonly caFile?: string;
}

/** The JSON file of `serve`. */
export interface PortalSettings extends SharedSettings {
  /** What users type: `https://desk.example.org`. Screens and POST requests need it as their Origin header. */
  readonly origin: string;
  readonly listen: Listener;
  readonly internal: Listener;
  /** Internal listeners of the other portals: `http://10.10.10.12:8591`. */
  readonly peers: readonly string[];
  /** Keystone domains that users can choose; the first is preselected. */
  readonly domains: readonly string[];
  /** What the login page calls single sign-on; absent without it. */
  readonly singleSignOn?: string;
  /** Nova's console proxies, tried in this order: `ws://10.10.10.11:6080`. Without `spice` ones, no viewer file is offered. */
  readonly consoles: { readonly vnc: readonly string[]; readonly spice: readonly string[] };
  /** The portal asks Nova for no console on a host that is silent. */
  readonly computeHosts: readonly ComputeHost[];
  /** Directory of the package novnc: /usr/share/novnc. */
  readonly novnc: string;
}

/** The JSON file of `stop-idle`. Its account lists and stops instances of all projects, so the portal must not be able to read it. */
export interface IdleSettings extends SharedSettings {
  /** Internal listeners of all portals, including this host's. */
  readonly portals: readonly string[];
  /** A service account in the domain Default, with the role admin. */
  readonly account: { readonly user: string; readonly password: string; readonly project: string };
}

/** An instance with this tag is a desktop. */
export const DESKTOP_TAG = 'hastack_desktop';

/** Optional metadata of a desktop. */
export const DESKTOP_METADATA = {
  /** The name of its course. Teachers get one class view for each. */
  course: 'hastack_course',
  /** Seconds without an open screen after which it is stopped. */
  stopAfter: 'hastack_stop_after',
} as const;

export const DESKTOP_ACTIONS = ['start', 'stop', 'restart', 'reset'] as const;
export type DesktopAction = (typeof DESKTOP_ACTIONS)[number];

/** Desktops that Start all keeps powering on at a time: about five for each host of the smallest cloud. */
export const CLASS_STARTS_AT_ONCE = 16;

export const PORTAL_ROUTES = {
  /** GET, on both listeners: 200 while the process serves. It asks no other service. */
  health: '/health',
  /** POST `{user, password, domain?}` as JSON: 200 and Set-Cookie, 401, or 429 after too many wrong passwords. */
  logIn: '/api/login',
  /** POST `token` as a form, from Keystone's page at the end of a single sign-on: 303 to the list, and Set-Cookie. */
  singleSignOn: '/api/sso',
  logOut: '/api/logout',
  /** GET: a `PortalSession`. */
  session: '/api/session',
  /** GET: a `DesktopList` of all the user's projects, which takes a call to Nova for each. */
  desktops: '/api/desktops',
  /** GET: a `ProjectList`, from one call to Keystone. */
  projects: '/api/projects',
} as const;

export interface DesktopRef {
  /** The project's ID. */
  readonly project: string;
  readonly id: string;
}

/**
 * GET without `part`: the `Desktop`. POST with an action: 202. POST `viewer`: the text of a .vv file.
 * `screen` is a WebSocket (protocol `binary` or none) with RFB in binary messages and a `ScreenNotice` each second in text messages.
 */
export function desktopPath({ project, id }: DesktopRef, part?: DesktopAction | 'screen' | 'viewer'): string {
  return `${PORTAL_ROUTES.desktops}/${project}/${id}${part === undefined ? '' : `/${part}`}`;
}

/** GET: a `DesktopList` of one project, which is empty if the user may not read it. */
export function projectPath(project: string): string {
  return `${PORTAL_ROUTES.desktops}/${project}`;
}

export interface PortalProject {
  readonly id: string;
  readonly name: string;
}

export interface ProjectList {
  /** The enabled ones in which the user has a role, sorted by name. */
  readonly projects: readonly PortalProject[];
}

export interface PortalSession {
  readonly domains: readonly string[];
  readonly hasViewer: boolean;
  /** Its label. */
  readonly singleSignOn?: string;
  /** Absent before log-in. */
  readonly user?: { readonly name: string; readonly secondsLeft: number };
}

export type DesktopState = 'running' | 'off' | 'starting' | 'stopping' | 'resetting' | 'busy' | 'broken';

export interface Desktop extends DesktopRef {
  readonly name: string;
  readonly projectName: string;
  readonly course?: string;
  /** Set on the desktops of other students of a course, which is how teachers see them. */
  readonly student?: string;
  readonly state: DesktopState;
  readonly processors: number;
  readonly memoryMiB: number;
  readonly stopAfterSeconds?: number;
  /** Nova cannot rebuild it, so there is no Reset. */
  readonly hasTpm?: true;
  /** Users who have its screen open, on any portal. */
  readonly viewers: readonly string[];
}

export interface DesktopList {
  readonly desktops: readonly Desktop[];
  /** Projects that could not be read this time. */
  readonly unread: number;
}

/** Milliseconds: how a page opens its screen, and the drills' probe likewise. */
export const SCREEN_TIMES = {
  /** Longer than a portal waits for a slot and then for the console: an attempt that is given up has cost Nova as much. */
  opening: 40_000,
  /** Between attempts (lib/backoff.ts). The alert ScreensFail needs more than five a minute from one page. */
  retry: { firstMs: 500, mostMs: 8000 },
} as const;

/** As a course names a student's project. */
export function isNamedAfter(project: string, user: string): boolean {
  return `-${project}`.toLowerCase().endsWith(`-${user.toLowerCase()}`);
}

export interface ScreenNotice {
  /** Other users who have this screen open. */
  readonly others: readonly string[];
  /** The screen closes when the log-in expires. */
  readonly secondsLeft: number;
}

/** On the internal listener, at /metrics. Every series exists from the start. */
export const PORTAL_METRICS = {
  /** Gauge; `protocol` is vnc or spice. */
  sessions: 'hastack_portal_sessions',
  /** Histogram by `protocol`: from a client's request until the console is connected. */
  connectSeconds: 'hastack_portal_connect_seconds',
  /**
   * Counter by `protocol` and `reason`: `refused` and `not_running` are the user's side, `api` and `console` the cloud's.
   * `busy`: it waited too long behind other connections.
   */
  connectFailures: 'hastack_portal_connect_failures_total',
  /** Counter by `result`: ok, wrong, limited, or error when Keystone failed. */
  logIns: 'hastack_portal_logins_total',
} as const;
