// Power cut of the host that holds the portal's VIP, while the desktop runs on another one.
import { DESKTOPS } from '../../model/desktop-edge.ts';
import type { Drill } from '../drill.ts';
import { powerOff } from '../faults/power-off.ts';

const drill: Drill = {
  name: 'desktop-edge-off',
  title: "Power cut of the holder of the portal's VIP",
  description:
    "Cuts the power of the host that holds the portal's VIP: an open screen must come back by itself, without a new log-in.",
  fault: 'host-power-off',
  services: [DESKTOPS, 'neutron', 'nova', 'glance'],
  probes: ['desktop-echo', 'instance-records'],
  target: ({ edgeHolder, instance }) =>
    instance === undefined || instance.host === edgeHolder ? undefined : edgeHolder,
  wants: "the holder of the portal's VIP, and an instance on another host",
  makeFault: ({ actions }, host) => powerOff(actions, host),
  // A new console needs the database and RabbitMQ, and a controller takes a member of each with it.
  limits: () => ({ 'desktop-echo': { median: 30, worst: 30 }, 'instance-records': { median: 30, worst: 30 } }),
  holdSeconds: 15,
  holdAtMostSeconds: 120,
  healWithinSeconds: 300,
};

export default drill;
