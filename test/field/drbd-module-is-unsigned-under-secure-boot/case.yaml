source: https://github.com/piraeusdatastore/piraeus/issues/214
program: drbd 9
command: doctor
answer: 'Secure Boot is on and the module that was built on the host is not signed: sign it and enrol the key, or switch Secure Boot off.'
names:
  - 'secure.?boot|unsigned|not signed|mokutil|\bsign (it|the)'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
