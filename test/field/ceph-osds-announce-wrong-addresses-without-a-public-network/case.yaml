source: https://github.com/rook/rook/issues/605
program: ceph 11
command: doctor
answer: 'The OSDs announce an address at which the others cannot reach them, as no network is set: set public network and cluster network.'
names:
  - '(public|cluster)[ _](network|addr)'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
