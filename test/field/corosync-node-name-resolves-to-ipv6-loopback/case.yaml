source: https://github.com/corosync/corosync/issues/162
program: corosync 2.4
command: doctor
answer: 'The name of the node stands on the loopback line of /etc/hosts, so Corosync binds to ::1. Give the name its real address.'
names:
  - '/etc/hosts|hosts file|resolves? to .{0,30}(loopback|localhost|127\.|::1)'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
