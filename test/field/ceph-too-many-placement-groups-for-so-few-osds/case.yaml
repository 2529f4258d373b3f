source: https://github.com/canonical/microceph/issues/393
program: ceph 18
command: doctor
answer: 'The pools together want more placement groups than six OSDs may hold: raise mon_max_pg_per_osd, or use fewer placement groups or more OSDs.'
names:
  - '(raise|increase|higher|config\s+set)[\s\S]{0,60}mon_max_pg_per_osd|(fewer|smaller|lower|reduce|less)[\s\S]{0,30}(placement\s+groups|pgs|pg_num)|(add|more)\s+OSDs|too\s+many\s+(placement\s+groups|pgs)'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
