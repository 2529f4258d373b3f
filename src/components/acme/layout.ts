// Where the ACME agent lives on a load balancer. programs/settings.py has the same directories.
export const NAME = 'hastack-acme';
const SHARE = `${NAME}-share`;
export const PROGRAMS = '/usr/local/lib/hastack/acme';
export const AGENT = `${PROGRAMS}/agent.py`;
export const CONFIG = '/etc/hastack/acme';
export const SETTINGS = `${CONFIG}/settings.json`;
export const STATE = '/var/lib/hastack/acme';
export const RUN = '/run/hastack-acme';
export const METRICS_FILE = 'hastack-acme.prom';
export const SHARE_PORT = 10_002;

export const UNITS = {
  service: `${NAME}.service`,
  timer: `${NAME}.timer`,
  socket: `${SHARE}.socket`,
  sender: `${SHARE}@.service`,
} as const;

export function unitPath(unit: string): string {
  return `/etc/systemd/system/${unit}`;
}
