// Networks of instances, and their ways out.
import { z } from 'zod';
import * as value from '../schema/values.ts';
import { service } from './service.ts';
import { WORKERS, mode, workers } from './shared.ts';

export default service({
  title: 'Neutron (networks)',
  openstack: { packages: 'neutron-', directory: 'neutron', localDatabase: true },
  files: [
    'neutron.conf',
    'ml2_conf.ini',
    'neutron-api-uwsgi.ini',
    'neutron-api.service',
    'neutron-rpc-server.service',
    'neutron-periodic-workers.service',
    'neutron-ovn-maintenance-worker.service',
    'neutron_ovn_metadata_agent.ini',
    'neutron-ovn-metadata-agent.service',
    'ovn-central',
    'ovn-host',
    'ovs-vswitchd.service',
    'openvswitch_agent.ini',
    'l3_agent.ini',
    'dhcp_agent.ini',
    'metadata_agent.ini',
    'neutron-openvswitch-agent.service',
    'neutron-l3-agent.service',
    'neutron-dhcp-agent.service',
    'neutron-metadata-agent.service',
  ],
  forInstances: true,
  atVip: true,
  options: {
    mode,
    workers,
    backend: z
      .enum(['ovn', 'ovs'])
      .optional()
      .describe(
        'ovn: Open Virtual Network; ovs: agents with Open vSwitch. With ovs the gateway of the external network has to answer pings, or routers move without end; where it does not: `config: { l3_agent.ini: { DEFAULT: { ha_vrrp_health_check_interval: 0 } } }`.',
      ),
    datapath: z
      .enum(['system', 'netdev'])
      .optional()
      .describe(
        'netdev: Open vSwitch forwards in a process, for kernels without its module; tunnels need a network of their own.',
      ),
    dvr: value.flag
      .optional()
      .describe('Distributed routing: floating IPs on the compute hosts instead of the network hosts.'),
  },
  profiles: [
    ...WORKERS,
    {
      for: 'large',
      in: ['sysctl.conf'],
      set: {
        'net.ipv4.neigh.default.gc_thresh1': 4096,
        'net.ipv4.neigh.default.gc_thresh2': 8192,
        'net.ipv4.neigh.default.gc_thresh3': 16_384,
      },
      why: 'hosts with many instances and routers know more neighbours than the default of 1024',
      source: 'https://docs.kernel.org/networking/ip-sysctl.html',
    },
  ],
});
