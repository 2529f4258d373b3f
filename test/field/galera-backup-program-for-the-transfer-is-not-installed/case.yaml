source: https://github.com/MariaDB/mariadb-docker/issues/156
program: mariadb 10.2
command: doctor
answer: 'wsrep_sst_method is mariabackup, and the package with that program is not installed.'
names:
  - 'maria(db-)?-?backup'
  - 'install|package'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
