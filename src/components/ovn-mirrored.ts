// The OVN databases of two servers: one of each, on the mirrored file system, started by Pacemaker where that is. Those that
// read them know both servers and find the one that answers. northd runs on both; one of them works.
// What is forwarded goes on while they move. Manual: ovsdb(7), Standalone Database Service Model
import { serviceHosts } from '../model/cluster.ts';
import { component } from '../model/component.ts';
import type { ClusterContext, HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { sh } from '../remote/shell.ts';
import { configFile } from '../resources/config-file.ts';
import { file } from '../resources/file.ts';
import {
  hasMirror,
  mirroredDirectory,
  mirroredGroup,
  mirroredUnit,
  runsWithMirror,
  whereItRuns,
} from './shared/mirror.ts';
import { resourceId } from './shared/mirror-cib.ts';
import { MIRROR_DIRECTORY, MIRROR_MARKS } from './shared/mirror-place.ts';
import { withOvn } from './shared/networks.ts';
import { OVN_DATABASES, OVN_DATABASE_NAMES } from './shared/ovn.ts';
import type { OvnDatabase } from './shared/ovn.ts';
import { northboundOf } from './ovn-central/backup.ts';
import {
  CERTIFICATE,
  databaseDropIn,
  databaseUnit,
  localSocket,
  serverConfig,
  serverConfigPath,
} from './ovn-central/databases.ts';
import { forgetLostChassis } from './ovn-central/lost-chassis.ts';
import { northdResources } from './ovn-central/northd.ts';
import { settings } from './ovn-central/settings.ts';

const NAME = 'ovn-mirrored';
const DIRECTORY = 'ovn';
/** Seconds. */
const TIMEOUT = 120;

export default component({
  id: NAME,
  title: 'OVN databases',
  service: 'neutron',
  roles: ['network'],
  placedOn: (cluster) => serviceHosts(cluster, 'drbd'),
  after: ['certificates', 'firewall', 'drbd'],
  when: (cluster) => withOvn(cluster) && hasMirror(cluster),
  packages: ['ovn-central'],
  units: [
    'ovn-central.service',
    'ovn-northd.service',
    ...OVN_DATABASE_NAMES.map((each) => `${databaseUnit(each)}.service`),
  ],
  certificates: [{ name: CERTIFICATE, owner: 'root', group: 'root', uses: ['internal'] }],
  ports: OVN_DATABASE_NAMES.map((database) => ({
    port: OVN_DATABASES[database].port,
    protocol: 'tcp',
    use: 'internal',
    from: 'members',
  })),
  mirrored: OVN_DATABASE_NAMES.map((each) => ({
    unit: databaseUnit(each),
    first: true,
    startTimeout: TIMEOUT,
    stopTimeout: TIMEOUT,
  })),
  steps: [
    { on: 'each', resources: databaseResources },
    { on: 'one', resources: (ctx) => OVN_DATABASE_NAMES.flatMap((each) => runsWithMirror(ctx, databaseUnit(each))) },
    { on: 'members', group: (ctx) => group(ctx, 'nb') },
    { on: 'members', group: (ctx) => group(ctx, 'sb') },
    { on: 'one', resources: settings },
    { on: 'each', resources: (ctx) => [...northdResources(ctx), ...forgetLostChassis(ctx)] },
  ],
  backup: (ctx) => northboundOf({ hosts: ctx.members(NAME).map(({ name }) => name), marks: MIRROR_MARKS }),
  health: () =>
    OVN_DATABASE_NAMES.map((each) => ({
      name: `the ${{ nb: 'northbound', sb: 'southbound' }[each]} database of OVN answers where the mirror is`,
      script: whereItRuns(databaseUnit(each), answers(each)),
    })),
  failure: () => [],
});

function fileOf(database: OvnDatabase): string {
  return `${MIRROR_DIRECTORY}/${DIRECTORY}/ovn${database}_db.db`;
}

function answers(database: OvnDatabase): string {
  return sh`timeout 10 ovsdb-client get-schema-version ${`unix:${localSocket(database)}`} ${OVN_DATABASES[database].schema}`;
}

function databaseResources(ctx: HostContext): readonly Resource[] {
  const create = OVN_DATABASE_NAMES.map(
    (each) => `ovsdb-tool create "$new"/ovn${each}_db.db ${sh`${`/usr/share/ovn/ovn-${each}.ovsschema`}`}`,
  );
  return [
    ...OVN_DATABASE_NAMES.flatMap((each) => {
      const name = databaseUnit(each);
      const notifies = [`unit:${name}`];
      return [
        file({
          path: serverConfigPath(each),
          content: serverConfig(ctx, each, { file: fileOf(each), model: 'standalone' }),
          notifies,
        }),
        configFile(ctx, {
          path: `/etc/systemd/system/${name}.service.d/hastack.conf`,
          format: 'systemd',
          tree: databaseDropIn(each, fileOf(each)),
          notifies,
        }),
      ];
    }),
    mirroredDirectory({ name: DIRECTORY, owner: 'root', fill: create.join('\n') }),
    ...OVN_DATABASE_NAMES.flatMap((each) => mirroredUnit(ctx, databaseUnit(each), TIMEOUT)),
  ];
}

function group(ctx: ClusterContext, database: OvnDatabase) {
  return mirroredGroup({
    id: `ovn-${database}`,
    hosts: ctx.members(NAME).map(({ name }) => name),
    resource: resourceId(databaseUnit(database)),
    answers: answers(database),
    startTimeout: TIMEOUT,
  });
}
