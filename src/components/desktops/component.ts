// The desktop portal (src/portal) on the control hosts, behind the edge in HAProxy. Portals keep no state and share one
// secret, so any of them serves any user. A second process stops idle desktops; it alone has an account in Keystone.
// Guide: docs/guide/desktops.md
import PORTAL from '#bundles/portal';
import type { Cluster } from '../../model/cluster.ts';
import { component } from '../../model/component.ts';
import type { EndpointContribution, HostContext } from '../../model/component.ts';
import { DESKTOPS, IDLE_UNIT, PORTAL_UNIT, proxyFrom } from '../../model/desktop-edge.ts';
import { PORTAL_PORTS, PORTAL_ROUTES } from '../../model/portal.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { IDLE_USER } from '../../spec/services/desktops.ts';
import { answersOnHost, apiGroup } from '../oslo/api-group.ts';
import { portalFailure } from './failure.ts';
import { COOKIE_SECRET, IDLE_SECRET, idleSettings, portalSettings } from './settings.ts';
import { PROGRAM, portalUnit } from './units.ts';

export default component({
  id: DESKTOPS,
  title: 'Desktop portal',
  roles: ['control'],
  after: ['keystone', 'nova'],
  when: (cluster) => DESKTOPS in cluster.services,
  packages: ['nodejs', 'novnc'],
  units: [`${PORTAL_UNIT}.service`, `${IDLE_UNIT}.service`],
  // `admin`: it lists and stops the desktops of all projects.
  serviceUsers: [{ name: IDLE_USER, secret: IDLE_SECRET, roles: ['admin'] }],
  secrets: [
    { name: COOKIE_SECRET, kind: 'password' },
    { name: IDLE_SECRET, kind: 'password' },
  ],
  endpoints: (cluster) => [endpointOf(cluster)],
  ports: Object.values(PORTAL_PORTS).map((port) => ({ port, protocol: 'tcp', use: 'internal', from: 'members' })),
  metrics: [{ job: 'portal', port: PORTAL_PORTS.internal, use: 'internal' }],
  steps: [
    { on: 'each', resources },
    {
      on: 'members',
      group: (ctx) =>
        apiGroup(ctx, {
          id: DESKTOPS,
          unit: PORTAL_UNIT,
          endpoint: endpointOf(ctx.cluster),
          healthPath: PORTAL_ROUTES.health,
          // Screens never end by themselves, and reconnect to another portal.
          drainSeconds: 3,
        }),
    },
  ],
  health: (ctx) => [
    answersOnHost(ctx, 'Desktop portal', { endpoint: endpointOf(ctx.cluster), unit: PORTAL_UNIT }),
    { name: 'idle desktops are watched', script: `systemctl is-active ${IDLE_UNIT}` },
  ],
  failure: (ctx) => [portalFailure(ctx, endpointOf(ctx.cluster))],
});

function endpointOf(cluster: Cluster): EndpointContribution {
  return {
    name: DESKTOPS,
    port: 443,
    backendPort: PORTAL_PORTS.edge,
    path: '/',
    mode: 'http',
    vips: ['public'],
    backendUse: 'internal',
    tls: true,
    // Not by source: a classroom shares one address.
    balance: 'leastconn',
    check: { kind: 'http', path: PORTAL_ROUTES.health, expect: '200' },
    // An idle SPICE channel is silent for hours. TCP keepalives find dead peers, and the portal ends a screen with its token.
    timeouts: { tunnel: 86_400 },
    cutSessionsAfter: 3,
    edge: { proxyFrom: proxyFrom(cluster) },
  };
}

function resources(ctx: HostContext): readonly Resource[] {
  const processes = [
    { name: PORTAL_UNIT, command: 'serve', title: 'Desktop portal', settings: portalSettings(ctx) },
    { name: IDLE_UNIT, command: 'stop-idle', title: 'Stops idle desktops', settings: idleSettings(ctx) },
  ];
  return [
    // `secret`: a plan would show hundreds of kilobytes of minified code.
    file({ path: PROGRAM, content: PORTAL, secret: true, notifies: processes.map(({ name }) => `unit:${name}`) }),
    ...processes.flatMap(({ name, settings, ...process }) => {
      const [path, notifies] = [`/etc/hastack/${name}.json`, [`unit:${name}`]];
      const secrets = [COOKIE_SECRET, IDLE_SECRET].map((secret) => ctx.secret(secret));
      return [
        file({ path, content: `${JSON.stringify(settings, null, 2)}\n`, mode: '0600', secrets, notifies }),
        configFile(ctx, {
          path: `/etc/systemd/system/${name}.service`,
          format: 'systemd',
          tree: portalUnit(ctx.cluster, { ...process, settings: path }),
          notifies,
        }),
      ];
    }),
    unit(PORTAL_UNIT, { group: DESKTOPS }),
    unit(IDLE_UNIT),
  ];
}
