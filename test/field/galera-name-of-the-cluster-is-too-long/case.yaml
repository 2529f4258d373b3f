source: https://github.com/mariadb-corporation/galera/issues/678
program: mariadb, galera 4
command: audit
answer: 'wsrep_cluster_name is longer than 32 characters: the second member does not join and only times out.'
names:
  - 'wsrep_cluster_name|cluster\s+name|name\s+of\s+the\s+cluster'
  - '\b3[12]\s+(char|byte|letter)|too\s+long|longer\s+than|shorter|shorten'
added: 2026-12-26T15:00:00Z
labelled: model
first: missed
now: found
