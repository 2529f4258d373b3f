// Where a Kolla-Ansible cloud keeps images and volumes: an external Ceph, LVM or NFS, otherwise a new Ceph.
// Data that the spec keeps elsewhere than Kolla did is reported.
// Manual: https://docs.openstack.org/kolla-ansible/latest/reference/storage/cinder-guide.html
import { listed } from '../../lib/text.ts';
import type { FoundHost, Lost, Said } from './found.ts';
import { namesWith } from './host-names.ts';
import { externalCeph, keptCeph } from './kolla-ceph.ts';
import type { CustomConfig } from './kolla-ceph.ts';
import type { Settings } from './kolla-settings.ts';
import { NEW_CEPH, cephServices, hostsEntry, lvmEntry, mapping, newCephOn } from './services.ts';

const LVM = 'enable_cinder_backend_lvm';
const NFS = 'enable_cinder_backend_nfs';

interface Site {
  readonly config: CustomConfig;
  readonly hosts: readonly FoundHost[];
  readonly storageGroup: readonly string[];
}

interface Storage {
  readonly lines: readonly Said[];
  /** Files of the custom configuration that the lines account for. */
  readonly files: readonly string[];
}

export function needsNewCeph(settings: Settings, controllers: number): boolean {
  if (settings.isOn('enable_ceph')) return true;
  const stored = externalCeph(settings) ?? volumeBackend(settings);
  return stored === undefined && (settings.isOn('enable_cinder') || controllers > 1);
}

export function storageOf(settings: Settings, site: Site): Storage & { readonly lost: readonly Lost[] } {
  const controllers = namesWith(site.hosts, 'control');
  const kept = keptCeph(settings, site.config);
  const newOne = needsNewCeph(settings, controllers.length);
  const ceph = newOne ? newCeph(settings) : kept?.said;
  const [glance, cinder] = [
    settings.takeSwitch('enable_glance', settings.isOn('enable_openstack_core', true)),
    settings.takeSwitch('enable_cinder', true),
  ];
  const backend = volumeBackend(settings);
  const inCeph = { glance, cinder: cinder && backend === undefined, nova: true };
  for (const [service, used] of Object.entries(ceph === undefined ? {} : inCeph)) {
    const key = `${service}_backend_ceph`;
    if (used && !settings.takeSwitch(key) && kept !== undefined)
      settings.note(key, `not enabled, but the spec keeps the data of ${service} in your Ceph`);
  }
  if (ceph !== undefined && inCeph.cinder) settings.takeIf('cinder_backup_driver', /^ceph$/);
  const volumes = backend === LVM ? onLvm(settings, site) : backend === NFS ? onNfs(settings, site.config) : undefined;
  return {
    lines: [
      ...cephServices(ceph, controllers.length, glance),
      ...(newOne && settings.takeSwitch('enable_ceph_rgw')
        ? [{ value: 'radosgw: true', from: 'enable_ceph_rgw' }]
        : []),
      ...(glance && ceph === undefined ? imageFiles(settings, controllers) : []),
      ...(glance ? [] : [{ value: 'glance: false', from: 'enable_glance' }]),
      ...(cinder ? (volumes?.lines ?? []) : [{ value: 'cinder: false', from: 'enable_cinder' }]),
    ],
    files: [...(kept?.files ?? []), ...(volumes?.files ?? [])],
    lost: kept?.lost ?? [],
  };
}

/** The switch of Cinder's backend, unless that is Ceph. */
function volumeBackend(settings: Settings): string | undefined {
  if (!settings.isOn('enable_cinder') || settings.isOn('cinder_backend_ceph', settings.isOn('enable_ceph')))
    return undefined;
  return [LVM, NFS].find((key) => settings.isOn(key));
}

/** Kolla had a Ceph of its own once. */
function newCeph(settings: Settings): Said {
  const key = ['enable_ceph', 'enable_cinder'].find((each) => settings.takeSwitch(each));
  settings.note(key ?? 'glance_backend_file', NEW_CEPH);
  return newCephOn(
    key === 'enable_ceph'
      ? 'enable_ceph: a new Ceph, not the one of before (that would be existing: { config: ceph.conf })'
      : (key ?? 'new: all controllers need the same images'),
  );
}

function onLvm(settings: Settings, { hosts, storageGroup }: Site): Storage {
  settings.take(LVM);
  const controllers = hosts.filter(({ roles }) => roles.includes('control')).map(({ name }) => name ?? '');
  const names = namesWith(hosts, 'control').filter((_, index) => storageGroup.includes(controllers[index] ?? ''));
  const others = storageGroup.filter((name) => !controllers.includes(name));
  if (others.length > 0) settings.note(LVM, `the spec keeps volumes on controllers, not on ${listed(others)}`);
  const some = names.length > 0 && names.length < controllers.length ? [hostsEntry(names, '[storage]')] : [];
  return { lines: mapping('cinder', [lvmEntry(settings.take('cinder_volume_group'), LVM), ...some]), files: [] };
}

function onNfs(settings: Settings, { texts }: CustomConfig): Storage {
  settings.take(NFS);
  const [file = '', text = ''] = [...texts].find(([name]) => /(?:^|\/)nfs_shares(?:\.j2)?$/.test(name)) ?? [];
  const [share = '', ...rest] = text.replaceAll(/#.*/g, '').trim().split(/\s+/);
  const known = /^[^{]+:\/[^{]*$/.test(share);
  if (known && rest.length > 0)
    settings.note(NFS, `only the first export of ${file} is imported, without mount options`);
  const value = `store: nfs, server: ${JSON.stringify(known ? share : 'nfs.example.org:/cinder')}`;
  return {
    lines: mapping('cinder', [{ value, from: NFS, ...(known ? {} : { edit: 'the NFS export' }) }]),
    files: known ? [file] : [],
  };
}

/** With the file store Kolla runs Glance on the first controller only. */
function imageFiles(settings: Settings, controllers: readonly string[]): readonly Said[] {
  settings.takeSwitch('glance_backend_file');
  if (controllers.length < 2) return [];
  return mapping('glance', [
    { value: 'store: file', from: 'glance_backend_file' },
    hostsEntry(controllers.slice(0, 1), 'on one host, without failover'),
  ]);
}
