source: https://github.com/rancher-archives/rancher.github.io/pull/584
program: haproxy 1.7
command: audit
answer: 'option forwardfor is ignored in mode tcp: these proxies need mode http.'
names:
  - 'forwardfor|X-Forwarded-For'
  - 'mode\s+(tcp|http)|(tcp|http)\s+mode'
added: 2026-12-26T15:00:00Z
labelled: model
first: missed
now: found
