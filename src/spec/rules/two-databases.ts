// `mariadb` is the single database of a DRBD pair. Galera runs MariaDB too, from the same unit and directory.
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.two-databases',
  severity: 'warning',
  impact: 'Both would configure and start the same MariaDB server.',
  source: 'what this version can deploy',
  reads: ['services', 'preset'],
  check: ({ cluster: { services } }) =>
    'mariadb' in services && 'galera' in services
      ? [
          {
            path: ['services', 'mariadb'],
            on: 'key',
            message: 'mariadb and galera are both on.',
            remediation: 'Remove mariadb: it is for a DRBD pair, and Galera includes MariaDB.',
          },
        ]
      : [],
});
