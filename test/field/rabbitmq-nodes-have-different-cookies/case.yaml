source: https://github.com/docker-library/rabbitmq/issues/180
program: rabbitmq 3.6
command: doctor
answer: 'The file .erlang.cookie differs from node to node: it has to be the same on all.'
names:
  - 'cookie'
  - 'differ|\bsame\b|identical|mismatch|not match|\bcopy'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
