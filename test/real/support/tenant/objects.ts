// The resident tenant's objects, in order of creation. A new service adds its own here.
import { createHash } from 'node:crypto';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Lab } from '../../../../src/lab/context.ts';
import { guestImage } from '../../../../src/lab/guest-image.ts';
import type { Fields, StockClient } from '../stock-client.ts';
import { LOAD_BALANCER } from './load-balancer.ts';
import { RESIDENT, type TenantState, tenantFile } from './state.ts';
import { CONTAINER } from './stored-objects.ts';

export interface Context {
  readonly lab: Lab;
  readonly client: StockClient;
  readonly state: TenantState;
}

export interface TenantObject {
  readonly name: string;
  /** The client's noun: `KIND show ID` shows the object. */
  readonly kind: string;
  /** Created only where the cluster has these services. */
  readonly services?: readonly string[];
  /** Objects that must have reached their status first. */
  readonly after?: readonly string[];
  /** A command that prints the object's id, or a function that returns its output. */
  readonly create: string | ((context: Context) => Promise<Fields>);
  readonly status?: string;
  /** Fields of `show` that must never change. */
  readonly fields: readonly string[];
  /** Anything else that must never change. */
  readonly contents?: (context: Context, id: string) => Promise<unknown>;
}

const IMAGE = { kind: 'image', status: 'active', fields: ['name', 'status', 'visibility', 'owner', 'size'] };
const VOLUME = { kind: 'volume', services: ['cinder'], fields: ['name', 'status', 'size', 'bootable'] };
const SERVER = { kind: 'server', status: 'ACTIVE', fields: ['name', 'status', 'key_name', 'volumes_attached'] };
const ENCRYPTION = ['cinder', 'barbican'];
const BOOT = `server create --flavor ${RESIDENT} --key-name key`;

export const OBJECTS: readonly TenantObject[] = [
  {
    name: 'key',
    kind: 'keypair',
    create: async ({ client, lab }) => {
      await client.run('keypair create key --public-key', tenantFile(lab, 'key.pub'));
      return { id: 'key' };
    },
    fields: ['fingerprint'],
  },
  {
    ...IMAGE,
    name: 'private-image',
    create: async ({ client, lab }) =>
      client.json('image create private-image --private --file', await guestImage(lab)),
    contents: imageDigest,
  },
  {
    ...IMAGE,
    name: 'shared-image',
    create: async ({ client, lab, state }) => {
      const image = await client.json('image create shared-image --shared --file', tenantFile(lab, 'shared.raw'));
      await client.run('image add project', String(image['id']), state.adminProject);
      return image;
    },
    contents: async (context, id) => [
      await imageDigest(context, id),
      await context.client.json('image member list', id),
    ],
  },
  {
    ...VOLUME,
    name: 'root',
    after: ['private-image'],
    create: 'volume create --size 1 --image private-image root',
    status: 'available',
  },
  { ...VOLUME, name: 'data', create: 'volume create --size 1 data', status: 'available' },
  { ...VOLUME, name: 'archive', create: 'volume create --size 1 archive', status: 'available' },
  {
    name: 'stack',
    kind: 'stack',
    services: ['heat', 'cinder'],
    create: async ({ client }) => client.json('stack create stack --template', join(import.meta.dirname, 'stack.yaml')),
    status: 'CREATE_COMPLETE',
    fields: ['stack_name', 'stack_status'],
    contents: async ({ client }) => client.json('volume show stack-data -c id -c status'),
  },
  CONTAINER,
  {
    name: 'alarm',
    kind: 'alarm',
    services: ['aodh'],
    create: async ({ client }) => ({
      id: (await client.json('alarm create --name alarm --type event --event-type compute.instance.power_off.end'))[
        'alarm_id'
      ],
    }),
    fields: ['name', 'enabled', 'event_type'],
  },
  { name: 'home', kind: 'network', create: 'network create home', fields: ['name', 'status', 'subnets'] },
  {
    name: 'subnet',
    kind: 'subnet',
    create: 'subnet create --network home --subnet-range 192.168.77.0/24 home',
    fields: ['cidr', 'gateway_ip', 'enable_dhcp'],
  },
  {
    name: 'router',
    kind: 'router',
    create: async ({ client, state }) => {
      const router = await client.json('router create router');
      await client.run(`router set --external-gateway ${state.externalNetwork}`, String(router['id']));
      await client.run('router add subnet', String(router['id']), 'home');
      return router;
    },
    fields: ['status', 'external_gateway_info', 'interfaces_info'],
  },
  { name: 'ssh', kind: 'security group', create: 'security group create ssh', fields: ['name'] },
  {
    name: 'ssh-rule',
    kind: 'security group rule',
    create: 'security group rule create --protocol tcp --dst-port 22 ssh',
    fields: ['protocol', 'port_range_min', 'security_group_id'],
  },
  ...portAndFloatingIp('from-image', []),
  {
    ...SERVER,
    name: 'from-image',
    after: ['private-image'],
    create: `${BOOT} --port from-image --image private-image from-image`,
  },
  LOAD_BALANCER,
  ...portAndFloatingIp('from-volume', ['cinder']),
  {
    ...SERVER,
    name: 'from-volume',
    services: ['cinder'],
    after: ['root', 'data'],
    create: `${BOOT} --port from-volume --volume root --block-device-mapping vdb=data from-volume`,
  },
  {
    ...VOLUME,
    name: 'sealed',
    services: ENCRYPTION,
    after: ['private-image'],
    create: 'volume create --size 1 --type encrypted --image private-image sealed',
    status: 'available',
    fields: [...VOLUME.fields, 'encrypted'],
  },
  ...portAndFloatingIp('from-sealed', ENCRYPTION),
  {
    ...SERVER,
    name: 'from-sealed',
    services: ENCRYPTION,
    after: ['sealed'],
    create: `${BOOT} --port from-sealed --volume sealed from-sealed`,
  },
  {
    name: 'volume-snapshot',
    kind: 'volume snapshot',
    services: ['cinder'],
    after: ['archive'],
    create: 'volume snapshot create --volume archive volume-snapshot',
    status: 'available',
    fields: ['status', 'volume_id', 'size'],
  },
  {
    name: 'backup',
    kind: 'volume backup',
    services: ['cinder'],
    after: ['volume-snapshot'],
    create: 'volume backup create --name backup archive',
    status: 'available',
    fields: ['status', 'volume_id', 'size'],
  },
  {
    ...IMAGE,
    name: 'server-snapshot',
    after: ['from-image'],
    create: async ({ client }) => {
      const image = await client.json('server image create --name server-snapshot from-image');
      // On a cloud of 79f3b233 a snapshot suspends the guest, after which a twin's userspace switch has lost its port.
      if (process.env['HASTACK_DEPLOYED_BY']) {
        await client.wait('server show from-image', 'ACTIVE');
        await client.run('server reboot --hard --wait from-image');
      }
      return image;
    },
  },
];

/** The disks to which each instance writes records. */
export const WRITTEN_DISKS: Readonly<Record<string, readonly string[]>> = {
  'from-image': ['/dev/vda'],
  'from-volume': ['/dev/vda', '/dev/vdb'],
  'from-sealed': ['/dev/vda'],
};

function portAndFloatingIp(server: string, services: readonly string[]): readonly TenantObject[] {
  return [
    {
      name: `${server}-port`,
      kind: 'port',
      services,
      create: `port create --network home --security-group ssh ${server}`,
      fields: ['device_id', 'fixed_ips', 'mac_address', 'security_group_ids'],
    },
    {
      name: `${server}-ip`,
      kind: 'floating ip',
      services,
      create: async ({ client, state }) => client.json(`floating ip create --port ${server} ${state.externalNetwork}`),
      fields: ['floating_ip_address', 'port_id'],
    },
  ];
}

async function imageDigest({ client, lab }: Context, id: string): Promise<string> {
  const file = tenantFile(lab, `download-${process.pid}`);
  try {
    await client.run(`image save ${id} --file`, file);
    return createHash('sha256')
      .update(await readFile(file))
      .digest('hex');
  } finally {
    await rm(file, { force: true });
  }
}
