source: https://github.com/kubernetes/kops/issues/9060
program: neutron
command: doctor
answer: 'The allocation pool of the subnet (a /30) is used up: use a larger subnet.'
names:
  - 'allocation[\s_-]+pool|(larger|bigger|another|second|enlarge|extend|widen)[\s\S]{0,30}(subnet|range|cidr)|(subnet|range|pool)[\s\S]{0,50}(full|exhausted|used\s+up|too\s+small|run\s+out|no\s+free)'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
