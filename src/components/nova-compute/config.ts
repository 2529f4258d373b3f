// nova-compute.conf: all that nova-compute reads, besides what depends on the host (host-settings.ts). Not nova.conf,
// which on a host that serves the API too holds the passwords of the databases: compute has no business with those.
// Overrides of nova.conf for a compute host are laid over it all the same.
// Manual: https://docs.openstack.org/nova/2025.1/configuration/config.html, /admin/configuration/hypervisor-kvm.html
import type { ConfigTree, OptionTable } from '../../formats/config-tree.ts';
import { cephUser, poolName } from '../../model/ceph.ts';
import type { HostContext } from '../../model/component.ts';
import { hasSpice } from '../../model/desktop-edge.ts';
import { hasDefaultInstancesPath } from '../../model/instance-disks.ts';
import { cacheSection, concurrencySection } from '../oslo/sections.ts';
import { cinderSection, clientSection, endpointSection, serviceUserSection } from '../oslo/identity.ts';
import { RABBIT, RPC_TIMEOUT, transportUrl } from '../oslo/messaging.ts';
import { novaNotifications, usageAudit } from '../shared/telemetry.ts';
import { REPORTS } from '../shared/timers.ts';
import { usesMultipath } from '../../model/storage-tiers.ts';
import { CEPH_FSID_SECRET, volumeStore } from '../../model/volume-store.ts';
import { keyManagerSections } from '../oslo/key-manager.ts';
import { hasTpms } from '../../model/pinned.ts';
import { pciSection } from '../nova/pci.ts';

const NAME = 'nova';
export const CONF = '/etc/nova/nova-compute.conf';
export const CEPH_SECRET = 'nova/ceph';
export const CEPH_UUID_SECRET = 'nova/ceph-uuid';
const CONSOLE = 'nova-novncproxy';

export function novaComputeConf(ctx: HostContext): ConfigTree {
  const client = clientSection(ctx, NAME);
  return {
    DEFAULT: {
      host: ctx.host.name,
      my_ip: ctx.address('internal'),
      compute_driver: 'libvirt.LibvirtDriver',
      state_path: '/var/lib/nova',
      log_dir: '/var/log/nova',
      transport_url: transportUrl(ctx, NAME),
      rpc_response_timeout: RPC_TIMEOUT,
      report_interval: REPORTS.interval,
      service_down_time: REPORTS.downAfter,
      // Neutron says when a port is ready; without its word an instance does not start.
      vif_plugging_timeout: 120,
      vif_plugging_is_fatal: true,
      // What ran before a power cut runs again, unless it was started elsewhere meanwhile.
      resume_guests_state_on_host_boot: true,
      // 3 s each. Cinder downloads and converts an image that it cannot clone: the default of 3 minutes fails large ones.
      block_device_allocate_retries: 600,
      // A rebuild waits its turn in Cinder (tenant_limits/cinder.py). Enough for 30 at Nova's default of 20 s per GiB.
      reimage_timeout_per_gb: 600,
      ...usageAudit(ctx),
    },
    cache: cacheSection(ctx),
    placement: client,
    glance: { ...endpointSection(ctx), num_retries: 3 },
    neutron: client,
    cinder: cinderSection(ctx, NAME),
    service_user: serviceUserSection(ctx, NAME),
    ...keyManagerSections(ctx, NAME),
    vnc: consoleSection(ctx),
    ...(hasSpice(ctx.cluster) ? { spice: spiceSection(ctx) } : {}),
    libvirt: libvirtSection(ctx),
    ...pciSection(ctx.cluster, ctx.host.name),
    oslo_concurrency: concurrencySection(NAME),
    ...novaNotifications(ctx),
    oslo_messaging_rabbit: RABBIT,
    workarounds: workarounds(ctx),
  };
}

function workarounds(ctx: HostContext): OptionTable {
  return {
    // With host-model Nova compares the source's physical CPU, including flags that KVM never offers, and so rejects even
    // identical hosts (Nova bug 2039803). libvirt still checks the guest's CPU. Also set with a named model: instances
    // keep host-model until their next hard reboot.
    skip_cpu_compare_on_dest: true,
    // An evacuated instance's directory would otherwise stay on its old host, and a migration back would fail.
    // Nova forbids this on a shared directory, which an overridden path may be.
    ...(withCeph(ctx) && hasDefaultInstancesPath(ctx.cluster, ctx.host.name)
      ? { ensure_libvirt_rbd_instance_dir_cleanup: true }
      : {}),
  };
}

/** Bound to the host's own address; users come through the console proxy. */
function consoleSection(ctx: HostContext): OptionTable {
  const address = ctx.address('internal');
  const proxy = ctx.contributions('endpoint').find(({ name }) => name === CONSOLE);
  const vip = ctx.cluster.vips.find(({ name }) => name === ctx.vipOf('nova', 'public'));
  return {
    enabled: true,
    server_listen: address,
    server_proxyclient_address: address,
    ...(proxy === undefined || vip === undefined
      ? {}
      : { novncproxy_base_url: `https://${vip.dnsName ?? vip.address}:${proxy.port}${proxy.path}` }),
  };
}

/** Beside VNC, from an instance's next hard reboot on. The portal takes only the token from Nova's URL. */
function spiceSection(ctx: HostContext): OptionTable {
  const address = ctx.address('internal');
  return { enabled: true, agent_enabled: true, server_listen: address, server_proxyclient_address: address };
}

function libvirtSection(ctx: HostContext): OptionTable {
  return {
    // Control by TLS to the other host's libvirtd, memory by TLS of QEMU itself.
    live_migration_scheme: 'tls',
    live_migration_inbound_addr: ctx.host.name,
    live_migration_with_native_tls: true,
    // A guest that writes faster than the network is slowed down instead of never arriving.
    live_migration_permit_auto_converge: true,
    num_pcie_ports: 16,
    ...(hasTpms(ctx.cluster) ? { swtpm_enabled: true } : {}),
    ...(usesMultipath(ctx.cluster) ? { volume_use_multipath: true } : {}),
    ...(withCeph(ctx)
      ? {
          images_type: 'rbd',
          images_rbd_pool: poolName(ctx.cluster, 'vms'),
          images_rbd_ceph_conf: '/etc/ceph/ceph.conf',
          rbd_user: cephUser(ctx.cluster, NAME),
          rbd_secret_uuid: diskKeyId(ctx),
          disk_cachemodes: 'network=writeback',
          hw_disk_discard: 'unmap',
        }
      : {}),
  };
}

/** Name by which libvirt knows the key of instances' disks; libvirt takes a user of Ceph under one name only. */
export function diskKeyId(ctx: HostContext): string {
  return ctx.secret(sharesKeyOfVolumes(ctx) ? CEPH_FSID_SECRET : CEPH_UUID_SECRET);
}

/** In an existing Ceph Nova may come as Cinder's user. */
export function sharesKeyOfVolumes({ cluster }: Pick<HostContext, 'cluster'>): boolean {
  return volumeStore(cluster) === 'ceph' && cephUser(cluster, NAME) === cephUser(cluster, 'cinder');
}

export function withCeph(ctx: Pick<HostContext, 'cluster'>): boolean {
  return 'ceph' in ctx.cluster.services;
}
