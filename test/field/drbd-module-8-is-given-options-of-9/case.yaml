source: https://github.com/LINBIT/drbd/issues/117
program: drbd 8.4, drbd-utils 9.22
command: doctor
answer: 'quorum is an option of DRBD 9, and the loaded kernel module is 8.4. Install the module of DRBD 9.'
names:
  - 'module|dkms|kmod'
  - '\b8\.4\b|DRBD\s*9\b|version\s+9\b'
added: 2026-12-26T15:00:00Z
labelled: model
first: missed
now: found
