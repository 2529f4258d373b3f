// The OVN databases (northbound: what Neutron wants, southbound: what the hosts do) and northd, which translates.
// Guarantees: two RAFT clusters over the same hosts, formed once and never over data; every connection TLS with a
// certificate of our CA on both sides; bound to the host's address. Without a majority nothing changes and what is
// forwarded goes on. Manual: ovn-architecture(7), ovsdb(7).
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { hasMirror } from '../shared/mirror.ts';
import { ovnDatabaseHosts, withOvn } from '../shared/networks.ts';
import { OVN_DATABASES, OVN_DATABASE_NAMES } from '../shared/ovn.ts';
import { ovnBackup } from './backup.ts';
import { CERTIFICATE, databaseDropIn, databaseUnit, serverConfig, serverConfigPath } from './databases.ts';
import { ovnCentralFailure } from './failure.ts';
import { HEALTH_SCRIPT, ovnCentralGroup } from './members.ts';
import { northdResources } from './northd.ts';
import { ovnRecovery } from './recovery.ts';
import { settings } from './settings.ts';
import { OVN_SEATS, ovnDeparture } from './departure.ts';

export default component({
  id: 'ovn-central',
  title: 'OVN databases',
  service: 'neutron',
  roles: ['network'],
  placedOn: ovnDatabaseHosts,
  after: ['certificates', 'firewall'],
  // Two are no majority when one fails: of a pair one server has them, on the mirror (ovn-mirrored.ts).
  when: (cluster) => withOvn(cluster) && !hasMirror(cluster),
  packages: ['ovn-central'],
  units: [
    'ovn-central.service',
    'ovn-northd.service',
    ...OVN_DATABASE_NAMES.map((each) => `${databaseUnit(each)}.service`),
  ],
  // The servers read key and certificate again when the files change.
  certificates: [{ name: CERTIFICATE, owner: 'root', group: 'root', uses: ['internal'] }],
  ports: OVN_DATABASE_NAMES.flatMap((database) =>
    [OVN_DATABASES[database].port, OVN_DATABASES[database].raftPort].map((port) => ({
      port,
      protocol: 'tcp' as const,
      use: 'internal' as const,
      from: 'members' as const,
    })),
  ),
  steps: [
    { on: 'each', resources: databaseResources },
    { on: 'members', group: ovnCentralGroup },
    { on: 'one', resources: settings },
    { on: 'each', resources: northdResources },
  ],
  health: () => [
    { name: 'OVN databases have a leader and this member', script: HEALTH_SCRIPT },
    {
      name: 'ovn-northd runs',
      // `active` on one host, `standby` on the others.
      script: `ovn-appctl -t ovn-northd status | sed -n 's/^Status: //p' | grep -E 'active|standby'`,
    },
  ],
  recovery: ovnRecovery,
  backup: ovnBackup,
  hosted: OVN_SEATS,
  departure: ovnDeparture,
  failure: ovnCentralFailure,
});

function databaseResources(ctx: HostContext): readonly Resource[] {
  return OVN_DATABASE_NAMES.flatMap((database) => {
    const name = databaseUnit(database);
    return [
      file({ path: serverConfigPath(database), content: serverConfig(ctx, database), notifies: [`unit:${name}`] }),
      configFile(ctx, {
        path: `/etc/systemd/system/${name}.service.d/hastack.conf`,
        format: 'systemd',
        tree: databaseDropIn(database),
        notifies: [`unit:${name}`],
      }),
      unit(name, { group: 'ovn-central' }),
    ];
  });
}
