source: https://github.com/corosync/corosync/issues/336
program: corosync 2.4.2
command: doctor
answer: 'The nodelist is there, but /etc/hosts maps the own name to 127.0.1.1, so Corosync does not find itself in it.'
names:
  - '/etc/hosts|hosts file|resolves? to .{0,30}(loopback|localhost|127\.|::1)|127\.0\.1\.1|find (itself|its own)|(own|this) (node|address|name).{0,50}not in'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
