source: https://github.com/ceph/ceph-ansible/issues/2192
program: ceph 12
command: doctor
answer: 'firewalld blocks the ports of the OSDs (6800-7300): open them.'
names:
  - 'firewall|iptables|nftables|6800\s*(-|to|:|–)\s*7\d00'
added: 2026-12-26T15:00:00Z
labelled: model
first: missed
now: found
