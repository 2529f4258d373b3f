source: https://github.com/aptos-labs/aptos-core/pull/4763
program: haproxy 2
command: audit
answer: 'A timeout of 60 without a unit is 60 milliseconds, so clients get 408: write 60s.'
names:
  - 'timeout'
  - 'millisecond|\b60\s*ms\b|\bunit\b'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
