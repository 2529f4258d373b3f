// The OVN provider: load balancers are rows of the northbound database, and every chassis carries them out.
// Manual: https://docs.openstack.org/ovn-octavia-provider/2025.1/admin/driver.html
import { withOvn } from '../shared/networks.ts';
import { ovnClientOptions } from '../shared/ovn.ts';
import type { Provider } from './provider.ts';

export const CERTIFICATE = 'octavia-ovn';

export const ovnProvider: Provider = {
  name: 'ovn',
  description: 'TCP and UDP load balancing in OVN',
  when: withOvn,
  agent: true,
  sections: (ctx) => ({
    ovn: {
      // For every change the API first asks the first server for the schema, with no time-out: let that be its own host.
      ...ovnClientOptions(ctx, CERTIFICATE, ctx.host.name),
      // The default backs off to three minutes between attempts while the databases are away.
      ovsdb_retry_max_interval: 5,
    },
  }),
};
