source: https://github.com/acassen/keepalived/issues/303
program: keepalived 1.2.20
command: audit
answer: 'One instance has an IPv4 and an IPv6 address in virtual_ipaddress, which VRRP does not allow. Use two instances or virtual_ipaddress_excluded.'
names:
  - 'virtual_ipaddress_excluded|famil(y|ies)|IPv4[\s\S]{0,60}IPv6|IPv6[\s\S]{0,60}IPv4'
added: 2026-12-26T15:00:00Z
labelled: model
first: missed
now: found
