// What the watchdog of a host does, and where it does nothing.
import type { Cluster, Host } from '../../model/cluster.ts';
import { remoteHosts } from '../../model/remote-hosts.ts';
import { selfFencingHosts, usesSelfFencing } from '../../model/self-fencing.ts';
import { specRule } from './rule.ts';
import type { Hit } from './rule.ts';

export default specRule({
  id: 'spec.watchdog',
  severity: 'warning',
  impact: 'When the host and its BMC fail together, its instances stay off until it is back.',
  source: 'Pacemaker Explained, "Cluster Options" (stonith-watchdog-timeout); sbd(8)',
  reads: ['hosts', 'services', 'preset'],
  check: ({ cluster }) =>
    cluster.hosts.flatMap((host) =>
      host.watchdog === true && !isRefused(cluster, host) ? [hitOf(cluster, host)] : [],
    ),
});

/** By spec.self-fencing. */
function isRefused(cluster: Cluster, host: Host): boolean {
  return usesSelfFencing(cluster) && remoteHosts(cluster).includes(host);
}

function hitOf(cluster: Cluster, host: Host): Hit {
  const place = { path: ['hosts', host.name, 'watchdog'], host: host.name };
  if (selfFencingHosts(cluster).includes(host.name)) {
    const message = `The line is not needed: ${host.name} uses its watchdog because of fencing: watchdog.`;
    return { ...place, severity: 'info', impact: 'It changes nothing.', message, remediation: 'Remove the line.' };
  }
  const why = whyUnused(cluster, host);
  if (why !== undefined) {
    return { ...place, message: `The watchdog of ${host.name} is not used: ${why}.`, remediation: 'Remove the line.' };
  }
  return {
    ...place,
    severity: 'info',
    impact: 'Its instances end with it, although nothing is wrong with the host.',
    message: `${host.name} resets itself when the control hosts have no majority for a minute.`,
    remediation: 'Nothing, if its BMC loses power with the host. Else remove the line.',
  };
}

function whyUnused(cluster: Cluster, { name, bmc }: Host): string | undefined {
  if (!('instance-ha' in cluster.services)) return 'nothing starts its instances elsewhere (instance-ha)';
  if (!remoteHosts(cluster).some((each) => each.name === name))
    return 'it is for compute hosts that are no controllers; those use theirs with instance-ha: { fencing: watchdog }';
  return bmc === undefined ? 'it is a fallback for a BMC, and no bmc is given' : undefined;
}
