source: https://github.com/mininet/mininet/issues/846
program: openvswitch 2.9
command: doctor
answer: 'The bridge allows only OpenFlow 1.3 and the client speaks 1.0: give -O OpenFlow13, or add the version to the protocols of the bridge.'
names:
  - 'OpenFlow\s*1\.?[03]|protocols\s*=|--protocols|OpenFlow\s+versions?|versions?\s+of\s+OpenFlow'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
