// libvirtd and QEMU on a compute host: who may talk to libvirtd, and TLS for live migration.
// Local sockets are for root and the group libvirt, as sockets' modes say; nobody is asked for a password, so polkit is
// not needed. From other hosts only compute hosts with a certificate of our CA are let in, on this host's address.
// Manual: https://libvirt.org/kbase/tlscerts.html, https://libvirt.org/migration.html, comments of qemu.conf
import type { ConfigTree } from '../../formats/config-tree.ts';
import { cephUser } from '../../model/ceph.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { directory, file, symlink } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { unit } from '../../resources/unit.ts';
import { sh } from '../../remote/shell.ts';
import { bracketed, tlsFiles } from '../shared/ovn.ts';
import { CEPH_FSID_SECRET, VOLUME_KEY_SECRET, volumeStore } from '../../model/volume-store.ts';
import { CEPH_SECRET, diskKeyId, sharesKeyOfVolumes, withCeph } from './config.ts';

export const LIBVIRT_TLS_PORT = 16_514;
/** QEMU takes a free one of these for the memory of a guest that arrives. */
export const MIGRATION_PORTS = { first: 49_152, last: 49_215 } as const;
export const LIBVIRT_CERTIFICATE = 'libvirt';
export const QEMU_CERTIFICATE = 'qemu';
export const SOCKETS = ['libvirtd', 'libvirtd-ro', 'libvirtd-admin', 'libvirtd-tls'] as const;

const LIBVIRTD = ['unit:libvirtd'];
const QEMU_TLS = '/etc/hastack/tls-qemu';
/** Where hastack up to 79f3b233 wrote its rules. */
const DEPRECATED_APPARMOR_FILE = '/etc/apparmor.d/local/abstractions/libvirt-qemu';

export function libvirtFiles(ctx: HostContext): readonly Resource[] {
  return [
    configFile(ctx, {
      path: '/etc/libvirt/libvirtd.conf',
      format: 'libvirt',
      tree: libvirtdConf(ctx),
      notifies: LIBVIRTD,
    }),
    configFile(ctx, { path: '/etc/libvirt/qemu.conf', format: 'libvirt', tree: QEMU_CONF, notifies: LIBVIRTD }),
    configFile(ctx, {
      path: '/etc/systemd/system/libvirtd.service.d/hastack.conf',
      format: 'systemd',
      // With the packaged `--timeout 120` it exits while nova-compute is held back, which Pacemaker counts as a failure.
      tree: { Service: { Environment: 'LIBVIRTD_ARGS=' } },
    }),
    ...socketDropIns(ctx),
    ...clientTls(),
    ...qemuTls(),
  ];
}

/**
 * On a reload libvirtd ignores cert_file and key_file, and reads its default paths. The script links them itself:
 * certificates are renewed before this component's resources are applied, also on hosts of an earlier release.
 */
export function reloadTlsScript(): string {
  const { key, certificate } = tlsFiles(LIBVIRT_CERTIFICATE);
  return sh`ln -sfn ${certificate} /etc/pki/libvirt/servercert.pem
ln -sfn ${key} /etc/pki/libvirt/private/serverkey.pem
virt-admin server-update-tls libvirtd`;
}

function libvirtdConf(ctx: HostContext): ConfigTree {
  const { key, certificate, ca } = tlsFiles(LIBVIRT_CERTIFICATE);
  return {
    '': {
      auth_unix_ro: 'none',
      auth_unix_rw: 'none',
      auth_tls: 'none',
      key_file: key,
      cert_file: certificate,
      ca_file: ca,
      tls_allowed_dn_list: ctx.members('nova-compute').map(({ name }) => `CN=${name}`),
      // Boards of one series may share the UUID that they tell; libvirt refuses to migrate to itself.
      host_uuid_source: 'machine-id',
    },
  };
}

const QEMU_CONF: ConfigTree = {
  '': {
    migrate_tls_x509_cert_dir: QEMU_TLS,
    migrate_tls_x509_verify: 1,
    migration_port_min: MIGRATION_PORTS.first,
    migration_port_max: MIGRATION_PORTS.last,
  },
};

function socketDropIns(ctx: HostContext): readonly Resource[] {
  const local = { Socket: { SocketMode: '0660', SocketGroup: 'libvirt' } };
  const remote = {
    Socket: { ListenStream: ['', `${bracketed(ctx.address('internal'))}:${LIBVIRT_TLS_PORT}`], FreeBind: 'yes' },
  };
  return SOCKETS.filter((name) => name !== 'libvirtd-admin').map((name) =>
    configFile(ctx, {
      path: `/etc/systemd/system/${name}.socket.d/hastack.conf`,
      format: 'systemd',
      tree: name === 'libvirtd-tls' ? remote : local,
    }),
  );
}

/** Where libvirt looks for the certificate with which it goes to another host. */
function clientTls(): readonly Resource[] {
  const { key, certificate, ca } = tlsFiles(LIBVIRT_CERTIFICATE);
  return [
    symlink({ path: '/etc/pki/CA/cacert.pem', target: ca }),
    symlink({ path: '/etc/pki/libvirt/clientcert.pem', target: certificate }),
    symlink({ path: '/etc/pki/libvirt/private/clientkey.pem', target: key }),
  ];
}

/** QEMU wants its files under these names in one directory; AppArmor must let it read what they stand for. */
function qemuTls(): readonly Resource[] {
  const { key, certificate, ca } = tlsFiles(QEMU_CERTIFICATE);
  return [
    directory({ path: QEMU_TLS }),
    symlink({ path: `${QEMU_TLS}/ca-cert.pem`, target: ca }),
    ...['server', 'client'].flatMap((side) => [
      symlink({ path: `${QEMU_TLS}/${side}-cert.pem`, target: certificate }),
      symlink({ path: `${QEMU_TLS}/${side}-key.pem`, target: key }),
    ]),
    file({
      path: '/etc/apparmor.d/abstractions/libvirt-qemu.d/hastack',
      content: `# Written by hastack: certificates of live migration.\n${QEMU_TLS}/ r,\n${QEMU_TLS}/** r,\n${ca} r,\n${certificate} r,\n${key} r,\n`,
    }),
    runOnce({
      name: 'libvirt-deprecated-apparmor-file',
      unless: sh`! grep -qs '^# Written by hastack' ${DEPRECATED_APPARMOR_FILE}`,
      script: sh`rm -f ${DEPRECATED_APPARMOR_FILE}`,
    }),
  ];
}

/** Sockets first: systemd does not open a socket of a daemon that already runs. They are left alone later. */
export function libvirtUnits(): readonly Resource[] {
  return [...SOCKETS.map((name) => unit(`${name}.socket`, { onChange: 'nothing' })), unit('libvirtd')];
}

export function cephKeys(ctx: HostContext): readonly Resource[] {
  return libvirtSecrets(ctx).flatMap(libvirtSecret);
}

/** libvirt's copies of Ceph's keys, by UUID: that of instances' disks, and the one Cinder names for its volumes. */
export function libvirtSecrets(ctx: HostContext): readonly LibvirtSecret[] {
  if (!withCeph(ctx)) return [];
  const user = cephUser(ctx.cluster, 'nova');
  const own = { name: 'ceph', user, uuid: diskKeyId(ctx), key: ctx.secret(CEPH_SECRET) };
  if (volumeStore(ctx.cluster) !== 'ceph' || sharesKeyOfVolumes(ctx)) return [own];
  const [uuid, key] = [ctx.secret(CEPH_FSID_SECRET), ctx.secret(VOLUME_KEY_SECRET)];
  return [own, { name: 'ceph-volumes', user: cephUser(ctx.cluster, 'cinder'), uuid, key }];
}

interface LibvirtSecret {
  /** Part of the names of its files. */
  readonly name: string;
  readonly user: string;
  readonly uuid: string;
  readonly key: string;
}

function libvirtSecret({ name, user, uuid, key }: LibvirtSecret): readonly Resource[] {
  const [definition, value] = [`/etc/hastack/libvirt-${name}.xml`, `/etc/hastack/libvirt-${name}.key`];
  return [
    file({
      path: definition,
      content: `<secret ephemeral='no' private='no'><uuid>${uuid}</uuid><usage type='ceph'><name>client.${user} secret</name></usage></secret>\n`,
      mode: '0640',
    }),
    file({ path: value, content: key, mode: '0600', secret: true }),
    runOnce({
      name: `libvirt-${name}-key`,
      unless: sh`[ -s ${value} ] && [ "$(virsh -c qemu:///system secret-get-value ${uuid})" = "$(cat ${value})" ]`,
      script: sh`virsh -c qemu:///system secret-define ${definition}
virsh -c qemu:///system secret-set-value --secret ${uuid} --file ${value}`,
      timeout: 60,
    }),
  ];
}
