// One database that moves, on disks that DRBD mirrors.
import { service } from './service.ts';
import { LITTLE_MEMORY, mode } from './shared.ts';

export default service({
  title: 'MariaDB on a mirrored file system',
  files: ['my.cnf', 'mariadb.service'],
  options: { mode },
  profiles: [{ for: 'twin', in: ['my.cnf', 'mariadbd'], set: { innodb_buffer_pool_size: '128M' }, why: LITTLE_MEMORY }],
});
