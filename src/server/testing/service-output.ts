// What Pacemaker 3.0 and HAProxy 3.0 have printed, and a `ceph df` that is made up after Ceph's source.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const GIB = 2 ** 30;
const pool = (name: string, stored: number) => ({
  name,
  stats: { stored: stored * GIB, max_avail: 300 * GIB, percent_used: stored / (stored + 300) },
});

export const CRM_MON = readFileSync(
  join(import.meta.dirname, '../../components/pacemaker/testing/after-fencing.xml'),
  'utf8',
);
export const SHOW_STAT = readFileSync(join(import.meta.dirname, 'haproxy-stat.csv'), 'utf8');
export const CEPH_DF = JSON.stringify({
  stats: { total_bytes: 9216 * GIB, total_used_raw_bytes: 6600 * GIB },
  pools: [pool('.mgr', 0), pool('images', 100), pool('volumes', 2100)],
});
