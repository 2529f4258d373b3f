source: https://github.com/rcbops/chef-cookbooks/issues/763
program: neutron 2013.2
command: audit
answer: 'With external_network_bridge set, the port of the router is put straight into that bridge and the VLAN of the provider network is ignored: leave the option empty.'
names:
  - 'external_network_bridge'
  - 'empty|blank|unset|remove|vlan|provider|deprecated'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
