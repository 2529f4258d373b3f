// Where Cinder keeps volume backups: in Ceph with the volumes, or else on the disk of the host that made them.
// Source: cinder/backup/api.py and cinder/scheduler/host_manager.py (_get_available_backup_service_host)
import type { OptionTable } from '../../formats/config-tree.ts';
import { cephUser, poolName } from '../../model/ceph.ts';
import type { Cluster } from '../../model/cluster.ts';
import { volumeStore } from '../../model/volume-store.ts';
import { overriddenValues } from '../shared/timers.ts';
import { volumeServiceMoves } from './moving.ts';

export const BACKUP_DIRECTORY = '/var/lib/cinder/backup';

/** False with Ceph, and when `config:` sends backups to a place of the operator's own. */
export function backupsAreLocal(cluster: Cluster): boolean {
  const isSet = (option: string): boolean =>
    overriddenValues({ cluster }, { file: 'cinder.conf', section: 'DEFAULT', option }).length > 0;
  return volumeStore(cluster) !== 'ceph' && !['backup_driver', 'backup_posix_path'].some(isSet);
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
 * For the scheduler's unit. backup_use_same_host also sends a new backup to the host of its volume, but the volumes of
 * a DRBD pair belong to the cluster's name, which has no backup service.
 */
export function schedulerEnvironment(cluster: Cluster): OptionTable {
  return backupsAreLocal(cluster) && volumeServiceMoves(cluster)
    ? { Environment: 'OS_DEFAULT__BACKUP_USE_SAME_HOST=false' }
    : {};
}
