source: https://github.com/EasyNetQ/EasyNetQ/issues/1695
program: rabbitmq 3.8
command: doctor
answer: 'A consumer held a message longer than consumer_timeout (30 minutes since 3.8.15), so its channel was closed. Raise it or acknowledge sooner.'
names:
  - 'consumer[_-]timeout'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
