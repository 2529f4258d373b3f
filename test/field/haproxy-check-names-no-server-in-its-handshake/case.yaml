source: https://github.com/six-group/haproxy-operator/issues/46
program: haproxy 2.9
command: doctor
answer: 'The server wants a name (SNI) in the handshake and the health check sends none: set check-sni.'
names:
  - '\bsni\b|server\s+name\s+indication'
added: 2026-12-26T15:00:00Z
labelled: model
first: missed
now: found
