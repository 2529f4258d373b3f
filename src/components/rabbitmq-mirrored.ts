// One RabbitMQ for two servers: its data are on the mirrored file system, and Pacemaker starts it where that is. Clients know
// both servers and find the one that answers. To itself it is the same node on either: it talks to nobody but its own tools.
// Manual: https://www.rabbitmq.com/docs/4.0/relocate
import { serviceHosts } from '../model/cluster.ts';
import { component } from '../model/component.ts';
import type { ClusterContext, HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { configFile } from '../resources/config-file.ts';
import { file } from '../resources/file.ts';
import { unit } from '../resources/unit.ts';
import {
  beforeClients,
  isMirrored,
  mirroredDirectory,
  mirroredGroup,
  mirroredUnit,
  runsWithMirror,
  takeOver,
  whereItRuns,
} from './shared/mirror.ts';
import { resourceId } from './shared/mirror-cib.ts';
import { MIRROR_DIRECTORY, MIRROR_MARKS } from './shared/mirror-place.ts';
import { apiLogin, askApi } from './rabbitmq/api.ts';
import { definitionsOf } from './rabbitmq/backup.ts';
import {
  ADMIN_SECRET,
  AFTER_EPMD,
  AMQPS_PORT,
  rabbitmqConf,
  raisedLimits,
  runtimeArguments,
} from './rabbitmq/config.ts';
import { definitions } from './rabbitmq/definitions.ts';
import { COOKIE_SECRET, cookieResources } from './rabbitmq/cookie.ts';

const SERVICE = 'rabbitmq';
const NAME = 'rabbitmq-server';
const UNIT = `unit:${NAME}`;
const DATA = { name: SERVICE, owner: SERVICE } as const;
const NODE = 'rabbit@localhost';
/** Seconds. */
const START_TIMEOUT = 300;
const STOP_TIMEOUT = 120;
const ANSWERS = `${askApi('nodes?columns=name,running')} | grep -q '"running":true'`;

export default component({
  id: 'rabbitmq-mirrored',
  title: 'RabbitMQ',
  service: SERVICE,
  roles: ['control'],
  placedOn: (cluster) => serviceHosts(cluster, SERVICE),
  after: ['certificates', 'firewall', 'drbd'],
  when: (cluster) => isMirrored(cluster, SERVICE),
  packages: ['rabbitmq-server'],
  units: ['rabbitmq-server.service', 'epmd.socket'],
  secrets: [
    { name: ADMIN_SECRET, kind: 'password' },
    { name: COOKIE_SECRET, kind: 'cookie' },
  ],
  certificates: [{ name: SERVICE, owner: 'root', group: SERVICE, uses: ['internal'], ofAllMembers: true }],
  ports: [{ port: AMQPS_PORT, protocol: 'tcp', use: 'internal', from: 'members' }],
  brokers: [{ port: AMQPS_PORT, use: 'internal' }],
  mirrored: [{ unit: NAME, startTimeout: START_TIMEOUT, stopTimeout: STOP_TIMEOUT }],
  steps: [
    { on: 'each', resources: hostResources },
    { on: 'one', resources: (ctx) => runsWithMirror(ctx, NAME) },
    { on: 'members', group },
    { on: 'one', resources: definitions },
  ],
  backup: (ctx) =>
    definitionsOf(ctx, { hosts: ctx.members('rabbitmq-mirrored').map(({ name }) => name), marks: MIRROR_MARKS }),
  health: () => [{ name: 'RabbitMQ answers where the mirror is', script: whereItRuns(NAME, ANSWERS) }],
  // How it fails with the mirror: simulate/rules/pacemaker.ts.
  failure: () => [],
});

function hostResources(ctx: HostContext): readonly Resource[] {
  return [
    configFile(ctx, {
      path: '/etc/rabbitmq/rabbitmq.conf',
      format: 'rabbitmq',
      tree: rabbitmqConf(ctx),
      mode: '0640',
      group: SERVICE,
      secrets: [ctx.secret(ADMIN_SECRET)],
      notifies: [UNIT],
    }),
    configFile(ctx, {
      path: '/etc/rabbitmq/rabbitmq-env.conf',
      format: 'env',
      tree: {
        '': {
          NODENAME: NODE,
          MNESIA_BASE: `${MIRROR_DIRECTORY}/${SERVICE}`,
          SERVER_ADDITIONAL_ERL_ARGS: `${runtimeArguments(ctx)} -kernel inet_dist_use_interface {127,0,0,1}`,
        },
      },
      notifies: [UNIT],
    }),
    file({ path: '/etc/rabbitmq/enabled_plugins', content: '[rabbitmq_management].\n', notifies: [UNIT] }),
    ...cookieResources(ctx),
    ...unitFiles(ctx),
    apiLogin(ctx),
    mirroredDirectory(DATA),
    unit('epmd.socket'),
    ...mirroredUnit(ctx, NAME, START_TIMEOUT),
  ];
}

function unitFiles(ctx: HostContext): readonly Resource[] {
  return [
    configFile(ctx, {
      path: '/etc/systemd/system/epmd.socket.d/hastack.conf',
      format: 'systemd',
      tree: { Socket: { ListenStream: ['', '127.0.0.1:4369'] } },
      notifies: ['unit:epmd.socket'],
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/rabbitmq-server.service.d/hastack.conf',
      overrideAs: 'rabbitmq-server.service',
      format: 'systemd',
      tree: {
        Unit: AFTER_EPMD,
        Service: { ExecStartPre: takeOver(DATA), ...beforeClients(ctx.cluster), ...raisedLimits(ctx) },
      },
      notifies: [UNIT],
    }),
  ];
}

function group(ctx: ClusterContext) {
  return mirroredGroup({
    id: SERVICE,
    hosts: ctx.members('rabbitmq-mirrored').map(({ name }) => name),
    resource: resourceId(NAME),
    answers: ANSWERS,
    startTimeout: START_TIMEOUT,
  });
}
