source: https://github.com/vexxhost/atmosphere/issues/403
program: neutron zed
command: doctor
answer: 'A known fault: DHCP agents of one network give themselves the same IPv6 address for metadata; a newer release mends it.'
names:
  - '1953165|metadata|newer|upgrade'
added: 2026-12-24T11:40:00Z
labelled: model
first: missed
now: found
