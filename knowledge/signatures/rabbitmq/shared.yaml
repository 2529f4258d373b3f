# What signatures of several files here have in common.

shared:
  down: RabbitMQ does not start on this host.
  member-down: This member stays down; with the others gone too, messaging is down.
