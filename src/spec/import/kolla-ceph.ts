// The Ceph that a cloud of Kolla-Ansible keeps its data in, as `existing` of a spec: ceph.conf, keyrings and names of pools.
// The files stay where they are: the spec names them. Pure.
// Manual: https://docs.openstack.org/kolla-ansible/latest/reference/storage/external-ceph-guide.html
import { parseCephConf } from '../../formats/ceph-conf-read.ts';
import { treeOf } from '../../formats/document.ts';
import type { CephClient, CephPool } from '../../model/ceph.ts';
import type { Lost, Said } from './found.ts';
import type { Settings } from './kolla-settings.ts';

/** What lies below `node_custom_config`. */
export interface CustomConfig {
  /** As the user knows it. */
  readonly folder: string;
  /** All files there, also those that may not be read: their paths in the folder, and how the spec names them. */
  readonly paths: ReadonlyMap<string, string>;
  readonly texts: ReadonlyMap<string, string>;
}

interface Kept {
  readonly client: CephClient;
  readonly pool: CephPool;
  /** Begins the names of its settings. */
  readonly stem: string;
  readonly folders: readonly string[];
}

const KEPT: readonly Kept[] = [
  { client: 'glance', pool: 'images', stem: 'ceph_glance', folders: ['glance'] },
  { client: 'cinder', pool: 'volumes', stem: 'ceph_cinder', folders: ['cinder/cinder-volume', 'cinder'] },
  { client: 'cinder-backup', pool: 'backups', stem: 'ceph_cinder_backup', folders: ['cinder/cinder-backup', 'cinder'] },
  { client: 'nova', pool: 'vms', stem: 'ceph_nova', folders: ['nova'] },
];

/** The switch that asks for it. Undefined: nothing is kept in a Ceph, or in one that Kolla made itself. */
export function externalCeph(settings: Settings): string | undefined {
  const switches = ['cinder_backend_ceph', 'glance_backend_ceph', 'nova_backend_ceph', 'external_ceph'];
  return settings.isOn('enable_ceph') ? undefined : switches.find((key) => settings.isOn(key));
}

export function keptCeph(
  settings: Settings,
  config: CustomConfig,
): { readonly said: Said; readonly lost: readonly Lost[]; readonly files: readonly string[] } | undefined {
  const from = externalCeph(settings);
  if (from === undefined) return undefined;
  settings.takeSwitch('external_ceph');
  const cluster = settings.take('ceph_cluster')?.value ?? 'ceph';
  const folders = [...new Set(KEPT.flatMap((each) => each.folders)), ''];
  const confs = folders.map((folder) => below(folder, `${cluster}.conf`)).filter((path) => config.paths.has(path));
  const files = [...confs];
  const keyrings = KEPT.flatMap((each) => {
    const path = keyringNames(settings, each, cluster)
      .flatMap((name) => each.folders.map((folder) => below(folder, name)))
      .find((candidate) => config.paths.has(candidate));
    if (path === undefined) return [];
    files.push(path);
    for (const key of [`${each.stem}_user`, `${each.stem}_keyring`]) {
      if (path.includes(settings.of(undefined, key) ?? '')) settings.take(key);
    }
    return [`${each.client}: ${asText(config.paths.get(path) ?? path)}`];
  });
  const pools = KEPT.flatMap(({ pool, stem }) => {
    const name = settings.take(`${stem}_pool_name`)?.value ?? pool;
    return name === pool ? [] : [`${pool}: ${asText(name)}`];
  });
  const [conf] = confs;
  const parts = [
    `config: ${asText(config.paths.get(conf ?? '') ?? 'ceph/ceph.conf')}`,
    ...(keyrings.length === 0 ? [] : [`keyrings: { ${keyrings.join(', ')} }`]),
    ...(pools.length === 0 ? [] : [`pools: { ${pools.join(', ')} }`]),
  ];
  const missing = `# edit: copy ceph.conf and the keyrings there, from ${config.folder} of Kolla-Ansible`;
  return {
    said: {
      value: `ceph:\n    existing:${conf === undefined ? `   ${missing}` : ''}${parts.map((part) => `\n      ${part}`).join('')}`,
      from: `${from}: the Ceph that you have`,
    },
    files,
    lost: otherCephs(confs, config),
  };
}

function below(folder: string, name: string): string {
  return folder === '' ? name : `${folder}/${name}`;
}

/** Older releases have the name of the cluster in the setting, newer ones put it before. */
function keyringNames(settings: Settings, { stem }: Kept, cluster: string): readonly string[] {
  const given = settings.of(undefined, `${stem}_keyring`);
  const user = `client.${settings.of(undefined, `${stem}_user`) ?? ''}.keyring`;
  return [...(given === undefined ? [] : [given, `${cluster}.${given}`]), `${cluster}.${user}`, user];
}

/** A spec has one Ceph. */
function otherCephs(confs: readonly string[], { paths, texts }: CustomConfig): readonly Lost[] {
  const found = confs.flatMap((path) => {
    const fsid = treeOf(parseCephConf(texts.get(path) ?? '', path).document)['global']?.['fsid'];
    return typeof fsid === 'string' ? [{ path, fsid: fsid.toLowerCase() }] : [];
  });
  const [first, ...others] = found;
  return others
    .filter(({ fsid }) => fsid !== first?.fsid)
    .map(({ path }) => ({
      at: { file: paths.get(path) ?? path },
      message: `not taken over: another Ceph than that of ${paths.get(first?.path ?? '') ?? ''}; here all services share one`,
    }));
}

function asText(text: string): string {
  return /^[\w./-]*[a-z/][\w./-]*$/i.test(text) ? text : JSON.stringify(text);
}
