source: https://github.com/acassen/keepalived/issues/2599
program: keepalived 2.2.4
command: audit
answer: 'The check has a weight and only lowers the priority; with nopreempt no backup takes over from a running master. Remove the weight, so that the instance goes to FAULT.'
names:
  - 'nopreempt'
  - 'weight'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
