// Power cut of the gateway through which a load balancer is reached from outside.
import { withOvn } from '../../components/shared/networks.ts';
import type { Drill } from '../drill.ts';
import { powerOff } from '../faults/power-off.ts';
import gatewayOff from './gateway-off.ts';

const drill: Drill = {
  name: 'load-balancer-gateway-off',
  title: "Power cut of a load balancer's gateway",
  description:
    'Creates an OVN load balancer over two instances and cuts the power of its active gateway: another gateway must serve its floating IP.',
  fault: 'host-power-off',
  services: ['octavia', 'neutron', 'nova', 'glance'],
  shape: withOvn,
  probes: ['instance-balanced'],
  target: gatewayOff.target,
  wants: gatewayOff.wants,
  makeFault: ({ actions }, host) => powerOff(actions, host),
  limits: () => ({ 'instance-balanced': { median: 5, worst: 8 } }),
  holdSeconds: 15,
  holdAtMostSeconds: 60,
  healWithinSeconds: 300,
};

export default drill;
