source: https://github.com/ClusterLabs/crmsh/issues/236
program: sbd, corosync 2.4
command: doctor
answer: 'Another program, here corosync, holds the watchdog, which only one can open. Set watchdog_device: off in corosync.conf or give sbd another device.'
names:
  - 'watchdog'
  - 'watchdog_device|(another|other)\s+(program|process|daemon|service)|corosync[\s\S]{0,40}(holds|has|opens|uses|took|takes)|(held|taken|used|opened)\s+by'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
