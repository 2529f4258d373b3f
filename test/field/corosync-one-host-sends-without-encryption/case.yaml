source: https://github.com/corosync/corosync/issues/666
program: corosync 3.1
command: doctor
answer: 'Another host runs corosync with crypto_cipher: none and sends unencrypted packets to members that encrypt. Give it the same corosync.conf, or stop corosync there.'
names:
  - 'crypto_cipher|secauth|unencrypted|without\s+(encryption|crypto)|not\s+encrypt|(encryption|crypto|cipher)\s+settings?|(different|another|other|same)\s+(cipher|encryption)'
added: 2026-12-26T15:00:00Z
labelled: model
first: missed
now: found
