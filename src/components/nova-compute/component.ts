// Compute hosts: libvirt with QEMU/KVM and nova-compute. Instances are this host's own; live migration moves them to
// another one by TLS. When RBD is there their disks are in it, else on the host.
// Manual: https://docs.openstack.org/nova/2025.1/admin/
import compareGuests from '#programs/nova-compute/compare_guests.py';
import listGuests from '#programs/nova-compute/list_guests.py';
import limits from '#programs/oslo/tenant_limits/nova.py';
import { component } from '../../model/component.ts';
import type { ClusterContext, HostContext } from '../../model/component.ts';
import { atLeast } from '../../model/failure.ts';
import type { ComponentRule, Interruption } from '../../model/failure.ts';
import type { Resource } from '../../model/resource.ts';
import { seconds } from '../../model/seconds.ts';
import { mergeOverrides } from '../../formats/overrides.ts';
import { CONSOLE_PORTS } from '../../model/service-load.ts';
import { configFile } from '../../resources/config-file.ts';
import { unit } from '../../resources/unit.ts';
import { computeUpCheck } from '../nova/health.ts';
import { NOVA_API } from '../nova/python-api.ts';
import { locks } from '../oslo/sections.ts';
import { tenantLimits } from '../oslo/tenant-limits.ts';
import { beforeClients } from '../shared/mirror.ts';
import { GUEST_RECORDS, comparisonHealth, comparisonTimer } from '../shared/record-checks.ts';
import { REPORTS, timer } from '../shared/timers.ts';
import { workerHealth } from '../oslo/worker-group.ts';
import { CEPH_SECRET, CEPH_UUID_SECRET, CONF, novaComputeConf } from './config.ts';
import { guestPriority } from './guest-priority.ts';
import { HOST_SETTINGS_ARGUMENTS, hostSettings } from './host-settings.ts';
import { computeIdentity } from './identity.ts';
import {
  LIBVIRT_CERTIFICATE,
  LIBVIRT_TLS_PORT,
  MIGRATION_PORTS,
  QEMU_CERTIFICATE,
  SOCKETS,
  cephKeys,
  libvirtFiles,
  libvirtUnits,
  reloadTlsScript,
} from './libvirt.ts';
import { MIGRATION_SSH_PORT, MIGRATION_SSH_SECRETS, migrationSsh } from './migration-ssh.ts';
import { tapsStayOn } from './taps.ts';
import { oldKeyHealth } from './old-ceph-keys.ts';
import novaTpm from '#programs/swtpm/nova_tpm.py';
import { hasTpms } from '../../model/pinned.ts';
import { importedAtStart } from '../shared/python-module.ts';
import { pciGuard, pciResources } from './pci.ts';

const UNIT = 'nova-compute';
const NOTIFIES = [`unit:${UNIT}`];

export default component({
  id: 'nova-compute',
  title: 'Nova compute',
  service: 'nova',
  roles: ['compute'],
  after: [
    'nova',
    'ovn-host',
    'neutron-ovs-agent',
    'ceph',
    'ceph-client',
    'instance-ha-gate',
    'mirror-share-client',
    'iscsi-initiator',
    'multipath',
    'barbican',
  ],
  when: (cluster) => 'nova' in cluster.services,
  // Not nova-compute-qemu, which brings QEMU for every architecture: how instances run is an option only.
  packages: [UNIT, 'nova-compute-kvm', 'libvirt-daemon-system', 'libvirt-clients', 'qemu-system-x86'],
  units: [`${UNIT}.service`, 'libvirtd.service', ...SOCKETS.map((name) => `${name}.socket`), 'libvirt-guests.service'],
  secrets: [
    { name: CEPH_SECRET, kind: 'ceph-key' },
    { name: CEPH_UUID_SECRET, kind: 'uuid' },
    ...MIGRATION_SSH_SECRETS,
  ],
  cephUsers: (cluster) =>
    'ceph' in cluster.services ? [{ client: 'nova', secret: CEPH_SECRET, owner: 'root', group: 'nova' }] : [],
  certificates: [
    {
      name: LIBVIRT_CERTIFICATE,
      owner: 'root',
      group: 'root',
      uses: ['internal'],
      takenUpBy: { unit: 'libvirtd', command: reloadTlsScript() },
    },
    { name: QEMU_CERTIFICATE, owner: 'root', group: 'libvirt-qemu', uses: ['internal'] },
  ],
  ports: [
    { port: LIBVIRT_TLS_PORT, protocol: 'tcp', use: 'internal', from: 'members' },
    { port: MIGRATION_PORTS.first, through: MIGRATION_PORTS.last, protocol: 'tcp', use: 'internal', from: 'members' },
    { port: MIGRATION_SSH_PORT, protocol: 'tcp', use: 'internal', from: 'members' },
    // Consoles, for the proxies on the control hosts.
    { port: CONSOLE_PORTS.first, through: CONSOLE_PORTS.last, protocol: 'tcp', use: 'internal', from: 'members' },
  ],
  guards: [pciGuard],
  steps: [
    {
      on: 'each',
      resources: (ctx) => [...libvirtFiles(ctx), ...libvirtUnits(), ...tapsStayOn(ctx), ...migrationSsh(ctx)],
    },
    { on: 'each', resources: (ctx) => [...computeResources(ctx), ...guestComparison(ctx)] },
  ],
  health: (ctx) => [
    { name: 'libvirtd answers', script: 'timeout 10 virsh -c qemu:///system version --daemon | tail -n 1' },
    workerHealth(ctx, 'Nova compute', UNIT),
    comparisonHealth(GUEST_RECORDS),
    ...oldKeyHealth(ctx),
  ],
  clusterChecks: (ctx) => [computeUpCheck(ctx)],
  replacement: computeIdentity,
  failure: (ctx) => [compute(ctx)],
});

function computeResources(ctx: HostContext): readonly Resource[] {
  return [
    ...cephKeys(ctx),
    ...guestPriority(ctx),
    ...pciResources(ctx),
    locks('nova'),
    ...(hasTpms(ctx.cluster) ? importedAtStart('hastack_nova_tpm', novaTpm, NOTIFIES) : []),
    ...(ctx.host.roles.some((role) => ['control', 'database', 'messaging'].includes(role))
      ? tenantLimits(ctx, { service: 'nova', program: limits, uses: ['space'], notifies: NOTIFIES })
      : []),
    configFile(ctx, {
      path: CONF,
      format: 'ini',
      tree: mergeOverrides(novaComputeConf(ctx), ctx.overrides('nova.conf')),
      mode: '0640',
      group: 'nova',
      secrets: [ctx.secret('nova/keystone'), ctx.secret('nova/messaging')],
      notifies: NOTIFIES,
    }),
    ...hostSettings(ctx, NOTIFIES),
    configFile(ctx, {
      path: `/etc/systemd/system/${UNIT}.service.d/hastack.conf`,
      overrideAs: `${UNIT}.service`,
      format: 'systemd',
      tree: {
        Unit: { StartLimitIntervalSec: '0' },
        Service: {
          Environment: 'OS_OSLO_MESSAGING_RABBIT__PROCESSNAME=nova-compute',
          // The host's settings come first, so that overrides of the spec count.
          ExecStart: [
            '',
            `/usr/bin/nova-compute ${HOST_SETTINGS_ARGUMENTS} --config-file=${CONF} --log-file=/var/log/nova/nova-compute.log`,
          ],
          Restart: 'always',
          RestartSec: '1s',
          // It is ready when a conductor has answered: after a power cut that takes minutes, and begun again it would take longer.
          TimeoutStartSec: '300',
          TimeoutStopSec: '65',
          RuntimeDirectoryPreserve: 'yes',
          // Guests do not inherit this priority: libvirtd starts them.
          ...beforeClients(ctx.cluster),
        },
      },
      notifies: NOTIFIES,
    }),
    unit(UNIT, { startTimeout: 180 }),
    // Stops and starts instances behind Nova's back.
    unit('libvirt-guests', { enabled: false, active: false }),
  ];
}

function guestComparison(ctx: HostContext): readonly Resource[] {
  const modules = { __main__: compareGuests, list_guests: listGuests, nova_api: NOVA_API };
  return comparisonTimer(ctx, GUEST_RECORDS, { modules, args: [CONF, ctx.host.name] });
}

function compute(ctx: ClusterContext): ComponentRule {
  const option = (name: string, rendered: number): number =>
    timer(ctx, { file: 'nova.conf', section: 'DEFAULT', option: name }, rendered);
  const down = option('service_down_time', REPORTS.downAfter);
  const report = option('report_interval', REPORTS.interval);
  const stale: Interruption = {
    terms: [
      {
        name: 'requests that the scheduler still sends to the dead host wait until it is known to be down',
        seconds: seconds(0, down, down + 1.5 * report),
        source: 'nova.conf service_down_time, report_interval',
      },
    ],
  };
  const restarted: Interruption = {
    terms: [
      {
        name: 'systemd starts it again; requests to it wait in its queue',
        seconds: seconds(2, 10, 20),
        source: 'nova-compute.service RestartSec; measured: 17 to 19 s until it works, with libvirt',
      },
    ],
  };
  return {
    id: UNIT,
    title: 'Nova compute',
    needs: atLeast(1),
    uses: ['internal'],
    interruption: { 'process-killed': restarted, 'process-frozen': stale, 'host-power': stale },
    improve:
      'a shorter service_down_time; more compute hosts make the share of requests that meet the dead one smaller',
  };
}
