// The database of all services.
import * as value from '../schema/values.ts';
import { service } from './service.ts';
import { LITTLE_MEMORY } from './shared.ts';

const BUFFER_POOL = 'https://mariadb.com/kb/en/innodb-buffer-pool/';

export default service({
  title: 'MariaDB Galera',
  files: ['my.cnf', 'mariadb.service'],
  atVip: true,
  options: {
    gcache: value.size
      .optional()
      .describe(
        'Size of the write-set cache. A node whose missed writes fit in it rejoins by IST instead of a full SST.',
      ),
  },
  profiles: [
    {
      for: 'large',
      set: { gcache: 4096 },
      why: 'more writes an hour; a member that was away for one still comes back without a full copy',
      source: 'https://galeracluster.com/library/documentation/galera-parameters.html',
    },
    { for: 'twin', set: { gcache: 64 }, why: 'it is allocated on disk at once; several twins share one disk' },
    {
      for: 'small',
      in: ['my.cnf', 'mariadbd'],
      set: { innodb_buffer_pool_size: '512M' },
      why: 'the tables of a small cloud fit in it, and the services beside it need the memory',
      source: BUFFER_POOL,
    },
    {
      for: 'large',
      in: ['my.cnf', 'mariadbd'],
      set: { innodb_buffer_pool_size: '8G' },
      why: 'the tables of thousands of instances stay in memory',
      source: BUFFER_POOL,
    },
    { for: 'twin', in: ['my.cnf', 'mariadbd'], set: { innodb_buffer_pool_size: '128M' }, why: LITTLE_MEMORY },
  ],
});
