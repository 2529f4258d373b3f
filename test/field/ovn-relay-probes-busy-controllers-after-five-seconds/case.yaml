source: https://github.com/openvswitch/ovs-issues/issues/320
program: openvswitch 3.2, ovn
command: doctor
answer: 'The connections of the relay to the controllers still have the default probe of 5 seconds, too short under load: raise inactivity_probe on the listening side.'
names:
  - 'inactivity_probe|inactivity-probe|probe.interval|(raise|increase|lengthen|longer).{0,40}probe'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
