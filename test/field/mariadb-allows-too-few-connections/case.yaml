source: https://github.com/pwncollege/dojo/issues/220
program: mariadb
command: doctor
answer: 'max_connections (100) is too low for the load: raise it, also in the configuration file.'
names:
  - 'max[_-]connections'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
