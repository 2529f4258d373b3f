// Horizon's panel for load balancers. Debian's package enables it and has Horizon's static files compiled again.
// Manual: https://docs.openstack.org/octavia-dashboard/2025.1/
import { serviceHosts } from '../model/cluster.ts';
import { component } from '../model/component.ts';

export default component({
  id: 'horizon-octavia',
  title: "Horizon's load balancer panel",
  service: 'horizon',
  roles: [],
  placedOn: (cluster) => serviceHosts(cluster, 'horizon'),
  after: ['horizon'],
  when: ({ services }) => 'horizon' in services && 'octavia' in services,
  packages: ['python3-octavia-dashboard'],
  steps: [],
  // It fails with Horizon.
  failure: () => [],
});
