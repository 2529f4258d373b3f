// The Python tests of scheduled backups that need real restic, Ceph or libvirt, and the Debian 13 packages for them.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

const DIRECTORY = join(import.meta.dirname, '../../../src/components/backups/testing');

/** The others, which do not use bench.py, are unit tests. */
export const BENCH_MODULES = readdirSync(DIRECTORY)
  .filter((file) => /^test_.*\.py$/.test(file) && /^from bench /m.test(readFileSync(join(DIRECTORY, file), 'utf8')))
  .map((file) => file.replace(/\.py$/, ''));

export const BENCH_PACKAGES = [
  'apache2-utils',
  'ceph-common',
  'ceph-mon',
  'ceph-osd',
  'libnbd-bin',
  'libvirt-clients',
  'libvirt-daemon-system',
  'mariadb-server',
  'openssl',
  'python3-keystoneauth1',
  'python3-libnbd',
  'python3-pymysql',
  'qemu-block-extra',
  'qemu-system-x86',
  'qemu-utils',
  'radosgw',
  'restic',
  'restic-rest-server',
];
