source: https://github.com/SynoCommunity/spksrc/issues/1178
program: haproxy 1.5
command: audit
answer: 'A server is checked over TLS without ca-file, and verification is on by default: HAProxy does not start. Give ca-file or verify none.'
names:
  - 'ca-file|verify\s+none|ssl-server-verify|\bCA\s+file'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
