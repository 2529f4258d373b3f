source: https://github.com/meetbill/openstack_install/issues/8
program: nova 14
command: doctor
answer: 'nova-compute uses the default address of Neutron, 127.0.0.1: the [neutron] section of nova.conf on the compute host is not in effect. Set the url and restart nova-compute.'
names:
  - '\[neutron\]|nova\.conf|endpoint_override|neutron.{0,60}(\burl\b(?!:)|endpoint|default address)'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
