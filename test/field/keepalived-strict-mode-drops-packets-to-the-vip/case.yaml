source: https://github.com/acassen/keepalived/issues/1373
program: keepalived 2.0.18
command: audit
answer: 'With vrrp_strict and without accept, Keepalived adds firewall rules that drop packets to the virtual address: remove vrrp_strict.'
names:
  - 'vrrp_strict'
  - '\bdrop|\bblock|firewall|no_accept|\baccept\b|unreachable|not (answer|reach)'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
