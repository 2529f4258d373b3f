source: https://github.com/acassen/keepalived/issues/445
program: keepalived 1.2.23
command: doctor
answer: 'The interface of the instance has no IPv4 address of its own to send adverts from: run VRRP over an interface that has one (the VIP keeps its dev), or set unicast_src_ip.'
names:
  - '(unicast|mcast)_src_ip|(has|have|without|with) (no|an?) (own |primary )?(IPv4 |IP )?address|address of its own|give .{0,40}address'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
