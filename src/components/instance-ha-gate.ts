// A host whose instances are being started elsewhere must not start them too when it comes back: nova-compute, which does
// that, waits there until all of them are.
//
// One that its watchdog has reset is back long before the cluster takes it for off, and would run them at that moment. So after a
// boot it waits for the cluster too, which connects to it only when its fencing is over. A member that fences itself always waits
// for quorum: its sbd is armed only from then on.
import cleanup from '#programs/instance-ha/programs/cleanup.py';
import gate from '#programs/instance-ha/programs/gate.py';
import novaSession from '#programs/instance-ha/programs/nova_session.py';
import { hostsWithRole } from '../model/cluster.ts';
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import { watchedHosts } from '../model/remote-hosts.ts';
import type { Resource } from '../model/resource.ts';
import { selfFencingHosts } from '../model/self-fencing.ts';
import { configFile } from '../resources/config-file.ts';
import { file } from '../resources/file.ts';
import { EVACUATING, RELEASED } from './instance-ha/settings.ts';
import { CONF } from './nova-compute/config.ts';
import { fenceDevices } from './pacemaker/fencing.ts';

const GATE = '/usr/local/lib/hastack/instance-ha-gate';
const CLEANUP = '/usr/local/lib/hastack/instance-ha-cleanup';
const CLEANUP_UNIT = 'hastack-instance-ha-cleanup.service';

export default component({
  id: 'instance-ha-gate',
  title: 'Wait of lost compute hosts for their instances',
  service: 'instance-ha',
  roles: [],
  placedOn: (cluster) => hostsWithRole(cluster, 'compute').map(({ name }) => name),
  after: ['nova'],
  when: (cluster) => 'instance-ha' in cluster.services,
  steps: [{ on: 'each', resources }],
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  const { name } = ctx.host;
  const isWatched = watchedHosts(ctx.cluster).some((host) => host.name === name) && fenceDevices(ctx).hosts.has(name);
  const fencesItself = selfFencingHosts(ctx.cluster).includes(name);
  const config = {
    host: name,
    watchdog: isWatched,
    ...(fencesItself ? { fences_itself: true } : {}),
    evacuating: EVACUATING,
    released: RELEASED,
    nova_config: CONF,
  };
  return [
    file({ path: '/etc/hastack/instance-ha-gate.json', content: `${JSON.stringify(config, null, 2)}\n` }),
    file({ path: '/usr/local/lib/hastack/nova_session.py', content: novaSession }),
    file({ path: GATE, content: gate, mode: '0755' }),
    file({ path: CLEANUP, content: cleanup, mode: '0755' }),
    configFile(ctx, {
      path: `/etc/systemd/system/${CLEANUP_UNIT}`,
      format: 'systemd',
      tree: {
        Unit: { Description: 'Has nova-compute close leftover evacuation records', After: 'nova-compute.service' },
        Service: { ExecStart: CLEANUP },
      },
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/nova-compute.service.d/hastack-instance-ha.conf',
      format: 'systemd',
      // Only root (+) may query Pacemaker.
      tree: { Unit: { Wants: CLEANUP_UNIT }, Service: { ExecStartPre: isWatched || fencesItself ? `+${GATE}` : GATE } },
    }),
  ];
}
