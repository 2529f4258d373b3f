source: https://github.com/jagerzhang/dockerfile/issues/1
program: mariadb 10.5, galera 4
command: doctor
answer: 'wsrep_provider names the directory of Galera 3; the library lies in /usr/lib64/galera-4.'
names:
  - 'wsrep[_-]provider\b|galera-4'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
