// Instances, and the hosts they run on.
import { z } from 'zod';
import { HOST_MODEL } from '../../model/guest-cpu.ts';
import * as value from '../schema/values.ts';
import { service } from './service.ts';
import type { Setting } from './service.ts';
import { FEW_PROCESSORS, LITTLE_MEMORY, WORKERS, purgeAfterDays, workers } from './shared.ts';

const aggregate = z
  .strictObject({
    hosts: z
      .array(value.reference)
      .describe('Compute hosts in it.')
      .meta({ title: 'a list of host names', examples: ['[cmp1, cmp2]'] }),
    // Nova takes what follows a colon for the name of a host.
    zone: z
      .string()
      .regex(/^[^:]{1,255}$/)
      .optional()
      .describe('Availability zone of its hosts, as users ask for it.')
      .meta({ title: 'a name without a colon', examples: ['east'] }),
    properties: z
      .record(z.string(), z.string())
      .optional()
      .describe('Metadata that flavors and images may ask for.')
      .meta({ title: 'texts by name', examples: ['{ ssd: "true" }'] }),
  })
  .meta({ title: 'a host aggregate', examples: ['{ hosts: [cmp1], zone: east }'] });

const pciId = z
  .string()
  .regex(/^[0-9a-f]{4}:[0-9a-f]{4}$/)
  .meta({ title: 'VENDOR:PRODUCT in lower case, as `lspci -nn` shows it', examples: ['"10de:20b5"'] });

const card = z
  .strictObject({
    id: pciId.describe('All cards with this id in these hosts are passed through.'),
    hosts: z
      .array(value.reference)
      .describe('Compute hosts that have it.')
      .meta({ title: 'a list of host names', examples: ['[cmp1, cmp2]'] }),
    with: z
      .array(pciId)
      .optional()
      .describe("The card's other functions, such as its audio device. Neither host nor guest uses them.")
      .meta({ title: 'a list of ids', examples: ['["10de:1aef"]'] }),
    sriov: value.flag.optional().describe('The card supports SR-IOV. It is still passed through whole.'),
  })
  .meta({ title: 'a kind of card', examples: ['{ id: "10de:20b5", hosts: [cmp1] }'] });

const MANUAL = 'https://docs.openstack.org/nova/2025.1/configuration/config.html';

export default service({
  title: 'Nova (instances)',
  openstack: { packages: 'nova-', directory: 'nova', localDatabase: true },
  files: [
    'nova.conf',
    'nova-api-uwsgi.ini',
    'nova-api-metadata-uwsgi.ini',
    'nova-api.service',
    'nova-api-metadata.service',
    'nova-conductor.service',
    'nova-scheduler.service',
    'nova-novncproxy.service',
    'nova-compute.conf',
    'nova-compute.service',
    'libvirtd.conf',
    'qemu.conf',
  ],
  forInstances: true,
  atVip: true,
  options: {
    workers,
    purgeAfterDays,
    virtType: z
      .enum(['kvm', 'qemu'])
      .optional()
      .describe('kvm unless given. qemu: slow emulation, for hosts without hardware virtualisation.'),
    cpuModel: z
      .string()
      .regex(/^(?!(?:host-passthrough|custom|none)$)[A-Za-z0-9][\w.-]{0,63}$/)
      .optional()
      .describe(
        'CPU model of instances; host-model unless given. Live migration between CPU generations needs a common one, which `check --hosts` suggests.',
      )
      .meta({ title: 'a CPU model of libvirt, or host-model', examples: ['Cascadelake-Server-noTSX'] }),
    aggregates: z
      .record(z.string().min(1).max(255), aggregate)
      .optional()
      .describe('Groups of compute hosts by name; one with a zone is an availability zone. Others are left alone.')
      .meta({ title: 'host aggregates by name', examples: ['{ east: { hosts: [cmp1, cmp2], zone: east } }'] }),
    pci: z
      .record(value.cardName, card)
      .optional()
      .describe('GPUs and other PCI cards to pass through, by the name that flavors use under `devices`.')
      .meta({ title: 'cards by name', examples: ['{ a100: { id: "10de:20b5", hosts: [cmp1], sriov: true } }'] }),
  },
  profiles: [
    ...WORKERS,
    {
      for: 'vdi',
      in: ['nova.conf', 'DEFAULT'],
      set: { cpu_allocation_ratio: 4 },
      why: "pins Nova's initial ratio, which could otherwise be raised through Placement: users notice a desktop that waits for a CPU",
      source: MANUAL,
    },
    {
      for: 'vdi',
      in: ['nova.conf', 'DEFAULT'],
      set: { ram_allocation_ratio: 1 },
      why: "pins Nova's initial ratio, which could otherwise be raised through Placement: Windows guests use all of their memory",
      source: MANUAL,
    },
    {
      for: 'vdi',
      in: ['nova.conf', 'filter_scheduler'],
      set: { shuffle_best_same_weighed_hosts: true },
      why: 'desktops that start together spread over all of the best hosts',
      source: MANUAL,
    },
    ...(['large', 'vdi'] as const).map((profile): Setting => ({
      for: profile,
      in: ['nova.conf', 'DEFAULT'],
      set: { update_resources_interval: 300 },
      why: "a compute host's audit asks Placement about each of its instances; the scheduler does not depend on it",
      source: MANUAL,
    })),
    {
      for: 'large',
      in: ['nova.conf', 'scheduler'],
      set: { discover_hosts_in_cells_interval: 300 },
      why: 'every scheduler looks through all compute hosts each time, and new ones are rare',
      source: MANUAL,
    },
    {
      for: 'large',
      in: ['nova.conf', 'filter_scheduler'],
      set: { host_subset_size: 3 },
      why: "several schedulers that all pick the best host get in each other's way",
      source: MANUAL,
    },
    {
      for: 'large',
      in: ['nova.conf', 'filter_scheduler'],
      set: { shuffle_best_same_weighed_hosts: true },
      why: 'many hosts are alike: instances spread over all of the best instead of the first one',
      source: MANUAL,
    },
    {
      for: 'twin',
      forContainers: ['compute'],
      set: { virtType: 'qemu', cpuModel: HOST_MODEL },
      why: 'twins have no KVM: instances are emulated',
    },
    {
      for: 'twin',
      in: ['haproxy.cfg', 'defaults'],
      // Eleven services, three members each, asked by three balancers every second: half a processor.
      set: { 'default-server': 'inter 2500ms fastinter 300ms downinter 2500ms fall 2 rise 2' },
      why: FEW_PROCESSORS,
    },
    {
      for: 'twin',
      in: ['nova.conf', 'DEFAULT'],
      // The USB controller of a tablet wakes QEMU a thousand times a second.
      set: { pointer_model: 'ps2mouse' },
      why: FEW_PROCESSORS,
    },
    {
      for: 'twin',
      in: ['qemu.conf'],
      set: {
        security_driver: 'none',
        user: 'root',
        group: 'root',
        dynamic_ownership: 0,
        remember_owner: 0,
        namespaces: [],
        cgroup_controllers: [],
        seccomp_sandbox: 0,
      },
      why: 'a container may not set up what libvirt confines an instance with',
    },
    {
      for: 'twin',
      in: ['qemu.conf'],
      // libvirt 11.3 then reads a guest's CPU features with two QMP commands instead of hundreds, which QEMU parses a byte
      // at a time. The guest gets the same CPU, and QEMU starts with a fiftieth of the reads and writes.
      set: { capability_filters: ['cpu-unavailable-features'] },
      why: FEW_PROCESSORS,
    },
    { for: 'twin', in: ['nova-compute.conf', 'libvirt'], set: { num_pcie_ports: 8 }, why: LITTLE_MEMORY },
  ],
});
