source: https://github.com/carmstrong/multinode-ceph-vagrant/issues/17
program: ceph 10
command: doctor
answer: 'The image has features (object-map, fast-diff, deep-flatten, exclusive-lock) that the old kernel lacks: create it with layering only, or use a newer kernel.'
names:
  - 'layering|object-map|fast-diff|deep-flatten|exclusive-lock|rbd[_\s]default[_\s]features|newer\s+kernel|kernel[\s\S]{0,30}(too\s+old|older)'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
