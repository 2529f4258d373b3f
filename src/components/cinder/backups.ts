// Where Cinder keeps volume backups: in Ceph with the volumes, or else on the disk of the host that made them.
// Source: cinder/backup/api.py and cinder/scheduler/host_manager.py (_get_available_backup_service_host)
import type { OptionTable } from '../../formats/config-tree.ts';
import { cephUser, poolName } from '../../model/ceph.ts';
import type { Cluster } from '../../model/cluster.ts';
import { volumeStore } from '../../model/volume-store.ts';
import { overriddenValues } from '../shared/timers.ts';
import { volumeServiceMoves } from './moving.ts';

export const BACKUP_DIRECTORY = '/var/lib/cinder/backup';
export const PATH_OPTION = { file: 'cinder.conf', section: 'DEFAULT', option: 'backup_posix_path' } as const;

/** False with Ceph, and when `config:` sends backups to a place of the operator's own. */
export function backupsAreLocal(cluster: Cluster): boolean {
  const options = [PATH_OPTION, { ...PATH_OPTION, option: 'backup_driver' }];
  return volumeStore(cluster) !== 'ceph' && options.every((each) => overriddenValues({ cluster }, each).length === 0);
}

export function backupOptions(cluster: Cluster): OptionTable {
  if (volumeStore(cluster) !== 'ceph') {
    return {
      backup_driver: 'cinder.backup.drivers.posix.PosixBackupDriver',
      backup_posix_path: BACKUP_DIRECTORY,
      // By default the API sends a restore or a deletion to a random host, which may not have the files.
      ...(backupsAreLocal(cluster) && { backup_use_same_host: true }),
    };
  }
  return {
    backup_driver: 'cinder.backup.drivers.ceph.CephBackupDriver',
    backup_ceph_conf: '/etc/ceph/ceph.conf',
    backup_ceph_user: cephUser(cluster, 'cinder-backup'),
    backup_ceph_pool: poolName(cluster, 'backups'),
  };
}

/**
 * For the scheduler's unit. backup_use_same_host also sends a new backup to the host of its volume, but with
 * backend_host, as on a DRBD pair, volumes belong to a name that has no backup service.
 */
export function schedulerEnvironment(cluster: Cluster): OptionTable {
  const { all, hosts } = cluster.overrides;
  const sections = [all, ...Object.values(hosts)].flatMap((files) => Object.values(files[PATH_OPTION.file] ?? {}));
  const hasBackendHost = volumeServiceMoves(cluster) || sections.some((section) => 'backend_host' in section);
  return backupsAreLocal(cluster) && hasBackendHost ? { Environment: 'OS_DEFAULT__BACKUP_USE_SAME_HOST=false' } : {};
}
