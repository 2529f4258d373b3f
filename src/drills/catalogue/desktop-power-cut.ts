// `power-cut-unattended` as a student lives through it: the page stays open, and the desktop writes to a volume.
import { DESKTOPS } from '../../model/desktop-edge.ts';
import type { Drill } from '../drill.ts';
import unattended from './power-cut-unattended.ts';

const MOST = { median: 900, worst: 900 };

const drill: Drill = {
  ...unattended,
  name: 'desktop-power-cut',
  title: 'Power cut of all hosts under an open desktop',
  description:
    'Cuts the power of every host at once and restores it: the screen must come back without an operator or a new log-in, with all that the desktop wrote.',
  services: [DESKTOPS, 'galera', 'neutron', 'nova', 'glance'],
  probes: ['desktop-echo', 'instance-records'],
  target: ({ hosts, instance }) => (instance === undefined ? undefined : hosts[0]),
  wants: 'control hosts, and an instance',
  limits: () => ({ 'desktop-echo': MOST, 'instance-records': MOST }),
  healWithinSeconds: 300,
};

export default drill;
