// The VIPs of an endpoint: those the balancers answer at, and the one that a service answers at itself.
import type { Vip } from '../../model/cluster.ts';
import type { ClusterContext, Contributed, EndpointContribution } from '../../model/component.ts';
import { HastackError } from '../../model/error.ts';
import type { Audience } from '../../model/vip.ts';

type Ctx = Pick<ClusterContext, 'cluster' | 'vipOf'>;

/** Of an edge: plain HTTP, which only redirects. */
export const REDIRECT_PORT = 80;

/** All that the balancers bind for it at each of its VIPs. */
export function portsAtVip({ port, edge }: Pick<EndpointContribution, 'port' | 'edge'>): readonly number[] {
  return edge === undefined ? [port] : [REDIRECT_PORT, port];
}

/** Empty where the members of the service hold its VIP themselves. */
export function balancedVips(
  { cluster, vipOf }: Ctx,
  { component, vips }: Pick<Contributed<EndpointContribution>, 'component' | 'vips'>,
): readonly Vip[] {
  const names = vips.map((audience) => vipOf(component, audience));
  return cluster.vips.filter(({ name, service }) => service === undefined && names.includes(name));
}

/** What the balancers serve. */
export function balancedEndpoints(
  ctx: Ctx & Pick<ClusterContext, 'contributions'>,
): readonly Contributed<EndpointContribution>[] {
  return ctx
    .contributions('endpoint')
    .filter((endpoint) => endpoint.routedFrom !== undefined || balancedVips(ctx, endpoint).length > 0);
}

/** The VIP that this service's members hold. */
export function ownVip({ cluster }: Pick<ClusterContext, 'cluster'>, service: string): Vip | undefined {
  return cluster.vips.find((vip) => vip.service === service);
}

/** Address at which a component answers an audience. */
export function vipAddress({ cluster, vipOf }: Ctx, component: string, audience: Audience): string {
  const name = vipOf(component, audience);
  const vip = cluster.vips.find((each) => each.name === name) ?? cluster.vips[0];
  if (vip !== undefined) return vip.address;
  throw new HastackError({
    code: 'spec-invalid',
    message: 'the cluster has no VIP',
    hint: 'write `vips: { internal: { network: ..., address: ... } }`',
  });
}
