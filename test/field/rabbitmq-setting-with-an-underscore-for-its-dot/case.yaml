source: https://github.com/rabbitmq/rabbitmq-website/issues/2114
program: rabbitmq 4.0
command: audit
answer: 'management_db_cache_multiplier is no setting and stops the boot; it is called management.db_cache_multiplier.'
names:
  - 'management[._]db_cache_multiplier'
added: 2026-12-26T15:00:00Z
labelled: model
first: missed
now: found
