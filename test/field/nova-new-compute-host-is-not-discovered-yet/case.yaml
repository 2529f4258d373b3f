source: https://github.com/crowbar/crowbar-openstack/pull/1940
program: nova 16
command: doctor
answer: 'The new compute host is in no cell until the periodic discovery has run: nova-manage cell_v2 discover_hosts.'
names:
  - 'discover_hosts'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
