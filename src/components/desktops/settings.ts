// The settings files of the portal and of the process that stops idle desktops (model/portal.ts).
import type { Cluster } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import { DESKTOPS, edgeOrigin, edgeVip, hasSpice } from '../../model/desktop-edge.ts';
import { PORTAL_PORTS } from '../../model/portal.ts';
import type { IdleSettings, PortalSettings } from '../../model/portal.ts';
import { CONSOLE_PORTS } from '../../model/service-load.ts';
import { IDLE_USER } from '../../spec/services/desktops.ts';
import { authority } from '../monitoring/prometheus.ts';
import { CONSOLE_PORT, SPICE_PORT } from '../nova/names.ts';
import { DOMAIN, SERVICE_PROJECT } from '../oslo/identity.ts';
import { CA_FILE } from '../oslo/sections.ts';

export const COOKIE_SECRET = 'desktops/cookies';
export const IDLE_SECRET = 'desktops/keystone';

export function portalSettings(ctx: HostContext): PortalSettings {
  const [address, vip] = [ctx.address('internal'), edgeVip(ctx.cluster)];
  const consoles = (port: number): readonly string[] =>
    addressesOf(ctx, 'nova').map((each) => `ws://${authority(each, port)}`);
  return {
    ...shared(ctx),
    origin: vip === undefined ? '' : edgeOrigin(vip),
    listen: { address, port: PORTAL_PORTS.edge },
    internal: { address, port: PORTAL_PORTS.internal },
    peers: addressesOf(ctx, DESKTOPS)
      .filter((each) => each !== address)
      .map(internalUrl),
    domains: domainsOf(ctx.cluster),
    ...(ctx.cluster.oidc && { singleSignOn: ctx.cluster.oidc.label }),
    consoles: { vnc: consoles(CONSOLE_PORT), spice: hasSpice(ctx.cluster) ? consoles(SPICE_PORT) : [] },
    computeHosts: ctx
      .members('nova-compute')
      .map(({ name }) => ({ name, address: ctx.addressOf(name, 'internal'), port: CONSOLE_PORTS.last })),
    novnc: '/usr/share/novnc',
  };
}

export function idleSettings(ctx: HostContext): IdleSettings {
  return {
    ...shared(ctx),
    portals: addressesOf(ctx, DESKTOPS).map(internalUrl),
    account: { user: IDLE_USER, password: ctx.secret(IDLE_SECRET), project: SERVICE_PROJECT },
  };
}

function shared(ctx: HostContext): Pick<PortalSettings, 'secret' | 'api' | 'caFile'> {
  return {
    secret: ctx.secret(COOKIE_SECRET),
    api: {
      identity: ctx.endpointUrl('identity', 'internal'),
      compute: ctx.endpointUrl('compute', 'internal'),
      ...(ctx.members('cinder').length > 0 ? { volume: ctx.endpointUrl('volumev3', 'internal') } : {}),
    },
    caFile: CA_FILE,
  };
}

/** This host's first: a screen then depends on one host fewer. */
function addressesOf(ctx: HostContext, component: string): readonly string[] {
  const names = ctx.members(component).map(({ name }) => name);
  const own = Math.max(0, names.indexOf(ctx.host.name));
  return [...names.slice(own), ...names.slice(0, own)].map((name) => ctx.addressOf(name, 'internal'));
}

function internalUrl(address: string): string {
  return `http://${authority(address, PORTAL_PORTS.internal)}`;
}

/** Where there is a directory, students are in it. */
function domainsOf({ ldap, loginDomains = [] }: Cluster): readonly string[] {
  return [...new Set([ldap?.domain ?? DOMAIN, DOMAIN, ...loginDomains])];
}
