// Networks, virtual addresses and hosts of a spec.
import { z } from 'zod';
import { ROLES, NETWORK_USES } from '../../model/cluster.ts';
import { devices } from './disks.ts';
import { bondNics } from './prepare.ts';
import * as value from './values.ts';

export const network = z
  .strictObject({
    cidr: value.cidr.describe('The network and its prefix length.'),
    zone: z
      .enum(['underlay', 'overlay', 'edge'])
      .optional()
      .describe(
        'underlay: between the hosts; edge: towards the users, with the floating IPs; overlay: a network that tunnels carry.',
      ),
    speed: value.speed.optional().describe('Speed of the slowest link on it; `check --hosts` compares.'),
    mtu: z
      .int()
      .min(576)
      .max(65_535)
      .optional()
      .describe('MTU in bytes, end to end.')
      .meta({ title: 'an MTU in bytes, 576 to 65535', examples: [1500] }),
    interface: value.interfaceName.optional().describe('Interface on every host; a host may name another one.'),
    gateway: value.address
      .optional()
      .describe(
        "The router on this network; of an edge network, the gateway of instances. hastack does not change the hosts' routes.",
      ),
    floating: value.addressRange.optional().describe('Range of floating IPs.'),
  })
  .meta({ title: 'a network', examples: ['{ cidr: 10.10.1.0/24, interface: eno1 }'] });

export const uses = z
  .strictObject(Object.fromEntries(NETWORK_USES.map((use) => [use, value.reference.optional()])) as UsesShape)
  .describe(
    'Which network carries what. Unless given, internal, tunnel, storage and replication use the network named `data`, else the management network; ceph-cluster follows replication, public the public VIP, and provider is the first edge network. A network named after a use does not get it.',
  )
  .meta({ examples: ['{ storage: storage, tunnel: tunnel }'] });

type UsesShape = Record<(typeof NETWORK_USES)[number], z.ZodOptional<typeof value.reference>>;

export const vip = z
  .strictObject({
    network: value.reference.describe('Network the address belongs to.'),
    address: value.address.describe('The address that fails over between the load balancers.'),
    name: value.dnsName.optional().describe('DNS name of the VIP; included in the certificate.'),
    hosts: z
      .array(value.reference)
      .min(1)
      .optional()
      .describe('Hosts that may hold it, the preferred one first; the load balancers unless given.')
      .meta({ title: 'a list of host names', examples: ['[lb1, lb2]'] }),
    routerId: z
      .int()
      .min(1)
      .max(255)
      .optional()
      .describe('VRRP router id; give one only when another VRRP user on the network has the derived one.')
      .meta({ title: 'a VRRP router id, 1 to 255', examples: [51] }),
  })
  .meta({ title: 'a virtual address', examples: ['{ network: management, address: 10.10.1.10 }'] });

const bmc = z
  .strictObject({
    kind: z.enum(['redfish', 'ipmi']).describe('BMC protocol.'),
    address: value.address.describe('Address of the BMC.'),
    port: value.port.optional().describe('443 for redfish, 623 for ipmi unless given.'),
    user: z.string().min(1).max(64).optional().describe('BMC user. Set the password with `hastack state bmc`.'),
    system: value.label.optional().describe('Redfish system ID of this host; required if the BMC manages several.'),
    timeout: z
      .int()
      .min(40)
      .max(600)
      .optional()
      .describe('Seconds that the BMC may take to switch power during fencing; 120 unless given.'),
    verifyIdentity: z
      .boolean()
      .optional()
      .describe("false skips the comparison of the BMC's UUID and serial number with the host's."),
  })
  .meta({ title: 'a baseboard management controller', examples: ['{ kind: redfish, address: 10.10.9.21 }'] });

export const host = z
  .strictObject({
    roles: z
      .array(z.enum(ROLES))
      .optional()
      .describe('Roles of the host, which determine its services.')
      .meta({ title: 'a list of roles', examples: ['[control, network]'] }),
    domains: z
      .record(z.string(), value.label)
      .optional()
      .describe('Failure domains of the host: rack, power, switch.')
      .meta({ title: 'failure domains', examples: ['{ rack: r1, power: a }'] }),
    addresses: z
      .record(z.string(), value.address)
      .describe('Address on each network.')
      .meta({ title: 'addresses by network', examples: ['{ management: 10.10.1.11, data: 10.10.10.11 }'] }),
    interfaces: z
      .record(z.string(), value.interfaceName)
      .optional()
      .describe('Interface by network, where it differs from the one the network names.')
      .meta({ title: 'interfaces by network', examples: ['{ data: bond0 }'] }),
    bonds: z
      .record(z.string(), bondNics)
      .optional()
      .describe('NICs of a bond of `prepare.bonds`, where they have other names on this host.')
      .meta({ title: 'NICs by bond', examples: ['{ bond0: [enp1s0, enp2s0] }'] }),
    devices: devices
      .optional()
      .describe('Disks for Ceph or DRBD on this host; overrides `services.ceph.devices` or `services.drbd.devices`.'),
    systemDisk: z
      .string()
      .regex(/^(?:\/dev\/disk\/by-(?:id|path)\/[\w.:+@#=-]+|\w[\w .:+-]*)$/)
      .optional()
      .describe(
        'Disk that `hastack image` installs Debian on. Names like /dev/sda are refused: they change between boots.',
      )
      .meta({
        title: "a disk's serial number or WWN in quotes, or its link in /dev/disk/by-id or by-path",
        examples: ['"S4EVNX0M123456"', '/dev/disk/by-path/pci-0000:00:17.0-ata-1'],
      }),
    bmc: bmc.optional().describe('Its baseboard management controller, for power control and fencing.'),
    watchdog: value.flag
      .optional()
      .describe(
        'true: a compute host self-fences through /dev/watchdog when it loses contact with the cluster; for BMCs that lose power with their host.',
      ),
    ssh: z
      .strictObject({
        address: value.address
          .optional()
          .describe('Address or name that ssh goes to, when it is not the management address.'),
      })
      .optional()
      .describe('How this host is reached.')
      .meta({ title: 'ssh options of a host', examples: ['{ address: 192.0.2.11 }'] }),
  })
  .meta({ title: 'a host', examples: ['{ roles: [control], addresses: { management: 10.10.1.11 } }'] });
