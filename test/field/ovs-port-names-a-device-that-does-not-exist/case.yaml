source: https://github.com/openvswitch/ovs-issues/issues/110
program: openvswitch 2.4
command: doctor
answer: 'The port was added for a network device that does not exist; Open vSwitch does not make one unless the interface has type=internal.'
names:
  - 'type=internal|del-port|(device|interface).{0,60}(not exist|is gone|is missing|no longer exist|not there)|ip link'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
