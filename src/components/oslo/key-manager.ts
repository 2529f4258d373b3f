// How Nova, Cinder and Glance reach Barbican, with the token of their user.
// Manual: https://docs.openstack.org/castellan/2025.1/user/
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { ClusterContext } from '../../model/component.ts';
import { serviceUserSection } from './identity.ts';
import { CA_FILE } from './sections.ts';

/** Empty without Barbican. The token of the service `user` goes along, for work that outlasts the user's own. */
export function keyManagerSections(ctx: ClusterContext, user: string): ConfigTree {
  if (!('barbican' in ctx.cluster.services)) return {};
  const { send_service_user_token: sends = true, region_name: _region, ...login } = serviceUserSection(ctx, user);
  return {
    key_manager: { backend: 'barbican' },
    barbican: {
      barbican_endpoint: ctx.endpointUrl('key-manager', 'internal'),
      barbican_api_version: 'v1',
      auth_endpoint: ctx.endpointUrl('identity', 'internal'),
      verify_ssl_path: CA_FILE,
      send_service_user_token: sends,
    },
    barbican_service_user: login,
  };
}
