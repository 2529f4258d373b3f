// The administrator's way to the public endpoints of the cluster, from where this program runs.
import { ADMIN_SECRET } from '../../components/oslo/admin.ts';
import { regionOf } from '../../components/oslo/identity.ts';
import type { ClusterContext } from '../../model/component.ts';
import type { HttpTrust } from '../../net/http.ts';
import type { Login } from '../../openstack/session.ts';
import { publicAuthorities } from './public-trust.ts';
import type { Run } from '../run.ts';

export function administrator(ctx: ClusterContext): Login {
  return {
    url: ctx.endpointUrl('identity', 'public'),
    user: 'admin',
    password: ctx.secret(ADMIN_SECRET),
    project: { name: 'admin' },
    region: regionOf(ctx),
  };
}

/** The name of the cloud goes to the VIP of the spec, whatever the resolver of this machine says. */
export function trustOf({ input, context }: Pick<Run, 'input' | 'context'>): HttpTrust {
  const addresses = Object.fromEntries(
    input.cluster.vips.flatMap(({ dnsName, address }) => (dnsName === undefined ? [] : [[dnsName, address]])),
  );
  const ca = publicAuthorities({ input, context });
  return ca === undefined ? { addresses } : { addresses, ca };
}
