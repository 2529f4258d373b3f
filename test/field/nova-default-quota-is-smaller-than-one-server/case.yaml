source: https://github.com/rackerlabs/understack/pull/529
program: nova
command: doctor
answer: 'The default quota of 20 cores and 51200 MB applies, and one server needs more. Raise the quota ([quota] in nova.conf, or for the project).'
names:
  - '\[quota\]|quota[\s-]+(set|update|class)|(raise|increase|higher|larger)[\s\S]{0,40}quota|default\s+quota'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
