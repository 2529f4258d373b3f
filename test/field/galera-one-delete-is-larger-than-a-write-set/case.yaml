source: https://github.com/Icinga/icingadb/issues/941
program: mariadb, galera
command: doctor
answer: 'One transaction is larger than wsrep_max_ws_size, which is already at its maximum of 2 GiB: delete in smaller batches (or truncate).'
names:
  - 'max_ws_size|batch|smaller\s+(transactions|pieces|parts|steps)|split[\s\S]{0,30}transaction|streaming\s+replication|wsrep_trx_fragment'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
