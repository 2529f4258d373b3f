// ceph.conf and the keyrings of users, on every host with a daemon or a client of Ceph. A keyring is readable by the
// service it is for and by nobody else. A Ceph that was there before must let them in before any service comes to it.
// Manual: https://docs.ceph.com/en/reef/rados/configuration/ceph-conf/
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { configFile } from '../resources/config-file.ts';
import { keyringText } from '../resources/ceph.ts';
import { file } from '../resources/file.ts';
import { cephConf } from './ceph/ceph-conf.ts';
import { existingConf, opens, opensScript } from './ceph/existing.ts';
import { FSID_SECRET, confHosts, deploysCeph, hasCeph, monitorHosts, osdHosts } from './ceph/layout.ts';
import { keyringsOf } from './ceph/users.ts';
import { existingCephRule } from './ceph/failure.ts';
import { OSD_TARGET } from './ceph/osds.ts';
import { monitorUnit } from './ceph/monitors.ts';
import { managerUnit } from './ceph/managers.ts';

export default component({
  id: 'ceph-client',
  title: 'Ceph clients',
  service: 'ceph',
  roles: [],
  placedOn: confHosts,
  after: ['certificates', 'firewall'],
  when: hasCeph,
  packages: ['ceph-common', 'python3-rados', 'python3-rbd'],
  secrets: [{ name: FSID_SECRET, kind: 'uuid' }],
  steps: [{ on: 'each', resources: clientFiles }],
  health: (ctx) =>
    deploysCeph(ctx.cluster) ? [] : [{ name: 'external Ceph pools are accessible', script: opensScript(ctx) }],
  // No process of its own.
  failure: ({ cluster }) => (deploysCeph(cluster) ? [] : [existingCephRule(cluster)]),
});

function clientFiles(ctx: HostContext): readonly Resource[] {
  const keyrings = keyringsOf(ctx);
  const deploys = deploysCeph(ctx.cluster);
  const tree = deploys ? cephConf(ctx) : existingConf(ctx, keyrings);
  return [
    configFile(ctx, { path: '/etc/ceph/ceph.conf', format: 'ini', tree, notifies: daemonsOn(ctx) }),
    ...keyrings.map(({ path, user, key, owner, group }) =>
      file({
        path,
        content: keyringText({ entity: `client.${user}`, key }),
        mode: '0640',
        owner,
        group,
        secret: true,
      }),
    ),
    ...(deploys ? [] : [opens(ctx)]),
  ];
}

/** Timers are read when a daemon starts: measured, setting them at run time alone left the pause at 15.8 s. */
function daemonsOn({ cluster, host }: HostContext): readonly string[] {
  const monitor = monitorHosts(cluster).includes(host.name);
  return [
    ...(monitor ? [`unit:${monitorUnit(host.name)}`, `unit:${managerUnit(host.name)}`] : []),
    ...(osdHosts(cluster).includes(host.name) ? [`unit:${OSD_TARGET}`] : []),
  ];
}
