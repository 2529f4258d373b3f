// What the cloud holds for its users: `cloud:` of a spec, and the files that it names. Everything is optional; what is not
// here is left as it is in the cloud.
import { z } from 'zod';
import { KNOWN_IMAGES } from '../cloud/known-images.ts';
import { loadBalancers } from './cloud-balancers.ts';
import { named, objectName, personName } from './cloud-names.ts';
import { projectNetwork, provider, router, securityGroups } from './cloud-networks.ts';
import { students } from './students.ts';
import * as value from './values.ts';

const properties = z
  .record(z.string(), z.union([z.string(), z.number(), z.boolean()]).transform(String))
  .optional()
  .describe('Properties that the scheduler and the hosts read.')
  .meta({ title: 'texts by name', examples: ['{ hw_vif_multiqueue_enabled: "true" }'] });

const limit = z
  .int()
  .min(-1)
  .max(2_147_483_647)
  .optional()
  .meta({ title: 'a whole number, or -1 for no limit', examples: [10] });

const sizeLimit = z
  .union([value.size, z.literal(-1)])
  .optional()
  .meta({ title: 'a size with its unit (M, G, T), or -1 for no limit', examples: ['50G'] });

const quota = z
  .strictObject({
    instances: limit,
    cores: limit,
    ram: sizeLimit.describe('Memory of all its instances.'),
    volumes: limit,
    gigabytes: limit.describe('Total size of volumes and snapshots.'),
    snapshots: limit,
    backups: limit,
    objectStorage: sizeLimit.describe('Total size of its objects in Swift or the RADOS Gateway.'),
    networks: limit,
    subnets: limit,
    routers: limit,
    ports: limit,
    floatingIps: limit,
    secgroups: limit,
    secgroupRules: limit,
    loadBalancers: z
      .int()
      .min(-1)
      .max(2_000_000_000)
      .optional()
      .meta({ title: 'a whole number, or -1 for no limit', examples: [10] }),
  })
  .meta({ title: 'a quota', examples: ['{ instances: 10, cores: 20, ram: 50G }'] });

const flavor = z
  .strictObject({
    vcpus: value.count.describe('Virtual processors.'),
    ram: value.size.describe('Memory.'),
    disk: z
      .int()
      .min(0)
      .optional()
      .describe('Root disk in GB; 0, as when left out: as large as the image, for instances that boot from a volume.')
      .meta({ title: 'a whole number of GB', examples: [20] }),
    swap: value.size.optional().describe('Swap disk.'),
    devices: z
      .record(value.cardName, value.count)
      .optional()
      .describe('How many cards of services.nova.pci each instance gets. It cannot be live-migrated then.')
      .meta({ title: 'counts by name', examples: ['{ a100: 1 }'] }),
    properties,
    projects: z
      .array(objectName)
      .min(1)
      .optional()
      .describe('Projects with access to the flavor; public unless given.')
      .meta({ title: 'a list of projects', examples: ['[physics]'] }),
  })
  .meta({ title: 'a flavor', examples: ['{ vcpus: 2, ram: 4G, disk: 20 }'] });

const image = z
  .strictObject({
    known: z.enum(KNOWN_IMAGES).optional().describe('A distribution whose cloud image hastack knows where to find.'),
    file: value.path.optional().describe('A file with the image, relative to this one.'),
    url: value.url.optional().describe('Where the image is fetched from.'),
    checksum: z
      .string()
      .regex(/^(?:sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128})$/i)
      .optional()
      .describe('Expected checksum, verified before the upload.')
      .meta({ title: 'a checksum with its kind', examples: ['sha256:9f86d081884c7d65…'] }),
    format: z.enum(['qcow2', 'raw', 'vmdk', 'vhd', 'vhdx', 'vdi', 'iso']).optional().describe('qcow2 unless given.'),
    guest: z.enum(['linux', 'windows']).optional().describe('windows: virtio-scsi, and no more than the two sockets that its clients use.'),
    firmware: z.enum(['bios', 'uefi']).optional().describe('Boot firmware. uefi also selects the machine type q35.'),
    tpm: value.flag.optional().describe('A TPM 2.0 and UEFI with Secure Boot, as Windows 11 requires. Needs Barbican. Its instances cannot be live-migrated or evacuated.'),
    agent: value.flag.optional().describe('The QEMU guest agent runs in it: snapshots are consistent.'),
    minDisk: z.int().min(0).optional().describe('Minimum root disk in GB.').meta({ title: 'a whole number of GB', examples: [10] }),
    minRam: value.size.optional().describe('Minimum memory.'),
    visibility: z.enum(['public', 'community', 'shared', 'private']).optional().describe('public unless given.'),
    properties,
  })
  .meta({ title: 'an image', examples: ['{ known: debian-13 }'] }); // prettier-ignore

const desktop = z
  .union([
    z.boolean(),
    z.strictObject({
      stopAfter: value.duration
        .optional()
        .describe('Shut it down after this long without an open screen; at least 1min. SSH sessions do not count.'),
    }),
  ])
  .optional()
  .describe('Show it in the desktop portal. Also applies to an existing instance.')
  .meta({ title: 'true, false, or its options', examples: ['{ stopAfter: 30min }'] });

const instance = z
  .strictObject({
    image: objectName.describe('Image to boot from.').meta({ title: 'a name', examples: ['debian-13'] }),
    flavor: objectName.describe('Flavor of the instance.').meta({ title: 'a name', examples: ['m1.small'] }),
    networks: z.array(objectName).min(1).describe('Project or shared networks to attach.').meta({ title: 'a list of networks', examples: ['[lan]'] }),
    securityGroups: z.array(objectName).min(1).optional().describe('default unless given.').meta({ title: 'a list of security groups', examples: ['[web]'] }),
    volume: z.int().min(1).optional().describe('Size in GB of a boot volume, which is deleted with the instance.').meta({ title: 'a whole number of GB', examples: [20] }),
    userData: z.string().max(49_000).optional().describe('User data for cloud-init. The default authorises the SSH keys of all users of the project.').meta({ title: 'a text', examples: ['"#cloud-config …"'] }),
    properties: properties.describe('Its metadata.').meta({ title: 'texts by name', examples: ['{ HA_Priority: 10 }'] }),
    desktop,
  })
  .describe('Started when the project has none of this name. Of an existing instance, only `desktop` is changed.')
  .meta({ title: 'an instance', examples: ['{ image: debian-13, flavor: m1.small, networks: [lan] }'] }); // prettier-ignore

const roles = z.record(objectName, z.union([objectName, z.array(objectName).min(1)]));

const projectFields = {
  description: z.string().max(255).optional().describe('What it is for, as Horizon shows it.'),
  quota: quota.optional(),
  users: roles
    .optional()
    .describe('Users of the project, each with one or more roles.')
    .meta({ title: 'roles by user', examples: ['{ anna: member }'] }),
  groups: roles
    .optional()
    .describe('The same for groups of users.')
    .meta({ title: 'roles by group', examples: ['{ teachers: manager }'] }),
  networks: named(projectNetwork, 'networks by name', '{ lan: { cidr: 192.168.10.0/24 } }'),
  routers: named(router, 'routers by name', '{ gate: { external: public, networks: [lan] } }'),
  securityGroups,
  instances: named(instance, 'instances by name', '{ web: { image: debian-13, flavor: m1.small, networks: [lan] } }'),
  loadBalancers,
};

const project = z
  .strictObject({ domain: objectName.optional().describe('Default unless given.'), ...projectFields })
  .meta({ title: 'a project', examples: ['{ users: { anna: member } }'] });

const user = z
  .strictObject({
    domain: objectName.optional().describe('Default unless given.'),
    email: z.string().min(3).max(255).optional().meta({ title: 'an address for mail', examples: ['anna@example.org'] }),
    enabled: value.flag.optional().describe('Whether the user may log in. Unless given, a new user may, and an existing one is left as it is.'),
    keys: named(z.string().regex(/^(?:ssh-|ecdsa-|sk-)\S+ [A-Za-z0-9+/=]+(?: .*)?$/).meta({ title: 'a public key', examples: ['"ssh-ed25519 AAAA…"'] }), 'public keys by name', '{ laptop: "ssh-ed25519 AAAA…" }'),
  })
  .meta({ title: 'a user', examples: ['{ email: anna@example.org }'] }); // prettier-ignore

const group = z
  .strictObject({
    domain: objectName.optional().describe('Default unless given.'),
    users: z.array(personName).optional().describe('Its members.').meta({ title: 'a list of users', examples: ['[anna]'] }),
  })
  .meta({ title: 'a group of users', examples: ['{ users: [anna, ben] }'] }); // prettier-ignore

const course = z
  .strictObject({
    students,
    until: z
      .string()
      .regex(/^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])$/)
      .describe('Its last day. Once that day is over in every time zone, `apply` removes its projects and users.')
      .meta({ title: 'a date', examples: ['2027-07-31'] }),
    domain: objectName.optional().describe('Default unless given.'),
    role: objectName
      .optional()
      .describe('Role of each student in their project; member unless given. admin would apply to the whole cloud.'),
    ...projectFields,
  })
  .meta({ title: 'a course', examples: ['{ students: 40, until: 2027-07-31, quota: { instances: 2 } }'] });

const content = {
  graceDays: z.int().min(0).max(3650).optional().describe('Projects, users and instances that leave the spec are disabled, and deleted this many days later. 0, as when left out: deleted at once.').meta({ title: 'a whole number of days', examples: [14] }),
  domains: z.array(objectName).optional().describe('Domains beside Default.').meta({ title: 'a list of names', examples: ['[school]'] }),
  flavors: named(flavor, 'flavors by name', '{ m1.small: { vcpus: 1, ram: 2G, disk: 20 } }'),
  images: named(image, 'images by name', '{ debian-13: { known: debian-13 } }'),
  volumeTypes: named(
    z.strictObject({ properties }).meta({ title: 'a volume type', examples: ['{ properties: { volume_backend_name: ceph } }'] }),
    'volume types by name',
    '{ fast: { properties: { volume_backend_name: ceph } } }',
  ),
  networks: named(provider, 'provider networks by name', '{ public: { physical: external, external: true } }'),
  quota: quota.optional().describe('Default quota of the projects in this file.'),
  projects: named(project, 'projects by name', '{ physics: { users: { anna: member } } }'),
  users: named(user, 'users by name', '{ anna: { email: anna@example.org } }'),
  groups: named(group, 'groups by name', '{ teachers: { users: [anna] } }'),
  courses: named(course, 'courses by name', '{ algorithms: { students: 40, until: 2027-07-31 } }'),
}; // prettier-ignore

/** `cloud:` of a spec. */
export const cloud = z
  .strictObject({
    files: z
      .array(value.path)
      .min(1)
      .optional()
      .describe('Additional files with cloud objects, for example one per course.')
      .meta({ title: 'a list of files', examples: ['[courses/2027.yaml]'] }),
    ...content,
  })
  .describe('Projects, users, networks, images for the users of the cloud. What is not here is left as it is.')
  .meta({ title: 'what the cloud holds', examples: ['{ flavors: { m1.small: { vcpus: 1, ram: 2G } } }'] });

/** A file with nothing else. */
export const cloudFileSchema = z.strictObject({
  name: z
    .string()
    .min(1)
    .max(48)
    .optional()
    .describe('By it hastack knows again what it made in a cloud that it did not deploy.')
    .meta({ title: 'a name', examples: ['physics'] }),
  ...content,
});

export type CloudSpec = Omit<z.output<typeof cloud>, 'files'>;
