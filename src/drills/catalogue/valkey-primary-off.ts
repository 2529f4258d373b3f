// Power cut of Valkey's primary: a new measure must get through Gnocchi with nobody's help.
import { ADMIN_PROGRAM } from '../../components/gnocchi/config.ts';
import { MEMBER } from '../../components/valkey/config.ts';
import { serviceHosts } from '../../model/cluster.ts';
import type { Drill } from '../drill.ts';
import { powerOff } from '../faults/power-off.ts';
import { mustRun } from '../hosts.ts';

/** Seconds after the hold. The probe logs in and creates a metric first. */
const MEASURE_WITHIN = 15;

const drill: Drill = {
  name: 'valkey-primary-off',
  title: "Power cut of Valkey's primary",
  description:
    "Moves Valkey's primary to a host with little else to do and cuts its power: Sentinel must promote a replica, and Gnocchi must aggregate a new measure.",
  fault: 'host-power-off',
  services: ['valkey', 'gnocchi'],
  shape: (cluster) => serviceHosts(cluster, 'valkey').length > 2 && serviceHosts(cluster, 'gnocchi').length > 1,
  probes: ['http-get', 'token-issue'],
  target: ({ members, vipHolder, writer }) => members('valkey').find((host) => host !== vipHolder && host !== writer),
  wants: 'a member of Valkey that neither holds the VIP nor takes the writes',
  before: async ({ hosts }, host) => {
    await mustRun(hosts, host, { text: `${MEMBER} promote`, timeout: 180 });
    return undefined;
  },
  makeFault: ({ actions }, host) => powerOff(actions, host),
  duringFault: async ({ hosts, placement }, lost) => {
    const host = placement.members('gnocchi').find((each) => each !== lost) ?? lost;
    const { code, stderr } = await hosts.run(host, `${ADMIN_PROGRAM} probe ${MEASURE_WITHIN}`, { timeout: 90 });
    return code === 0 ? undefined : stderr.trim().split('\n').at(-1);
  },
  limits: ({ suspectTimeout }) => ({
    'http-get': { median: 3, worst: 3 },
    'token-issue': { median: suspectTimeout + 2, worst: suspectTimeout + 2 },
  }),
  holdSeconds: 15,
  holdAtMostSeconds: 60,
  healWithinSeconds: 300,
};

export default drill;
