source: https://github.com/gotthardp/rabbitmq-auth-backend-ip-range/issues/2
program: rabbitmq 3.5
command: audit
answer: 'The closing brackets are misplaced: the block rabbitmq_auth_backend_ip_range stands inside that of rabbit and is ignored. It has to be a block of its own.'
names:
  - 'rabbitmq_auth_backend_ip_range'
  - 'inside|nested|within|bracket|top.level|of its own'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
