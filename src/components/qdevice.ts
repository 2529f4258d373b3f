// The quorum device: one more vote for an even number of members, on a machine that has none of their data. Of two halves that have
// lost each other it lets one go on. It is told nothing but who hears whom, and when it is away more than half of them go on.
// Members know it by the cluster's CA, and what they say to it is encrypted.
// Manual: corosync-qnetd(8)
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { configFile } from '../resources/config-file.ts';
import { unit } from '../resources/unit.ts';
import { QNETD_PORT, nssDatabase } from './shared/witness.ts';

const UNIT = 'corosync-qnetd';
const NAME = 'qdevice';

export default component({
  id: NAME,
  title: 'Quorum device',
  roles: ['arbiter'],
  after: ['certificates', 'firewall'],
  startedBy: 'host',
  when: (cluster) => NAME in cluster.services,
  packages: ['corosync-qnetd'],
  units: [`${UNIT}.service`],
  certificates: [{ name: NAME, owner: 'root', group: 'coroqnetd', uses: ['internal'] }],
  ports: [{ port: QNETD_PORT, protocol: 'tcp', use: 'internal', from: 'members' }],
  steps: [{ on: 'each', resources: hostResources }],
  health: () => [
    {
      name: 'the quorum device hears the members',
      script: `said=$(timeout 10 corosync-qnetd-tool -s 2>&1) || { echo 'it does not answer'; exit 1; }
count=$(printf '%s\\n' "$said" | sed -n 's/^Connected clients: *//p'); echo "\${count:-0} members"; [ "\${count:-0}" -gt 0 ]`,
    },
  ],
  // A vote among those of Pacemaker: simulate/rules/pacemaker.ts.
  failure: () => [],
});

function hostResources(ctx: HostContext): readonly Resource[] {
  return [
    nssDatabase(ctx, {
      directory: '/etc/corosync/qnetd/nssdb',
      group: 'coroqnetd',
      own: { name: NAME, nickname: 'QNetd Cert' },
      notifies: [`unit:${UNIT}`],
    }),
    configFile(ctx, {
      path: `/etc/default/${UNIT}`,
      format: 'env',
      // Who may ask at all is the firewall's affair: clients have no certificate with the name of the cluster.
      tree: { '': { COROSYNC_QNETD_OPTIONS: `-s req -c off -l ${ctx.address('internal')}` } },
      notifies: [`unit:${UNIT}`],
    }),
    unit(UNIT),
  ];
}
