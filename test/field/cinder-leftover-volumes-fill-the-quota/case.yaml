source: https://github.com/coreos/fedora-coreos-pipeline/issues/889
program: cinder, nova
command: doctor
answer: 'Volumes that nobody deleted have used up the gigabytes of the project. Delete the leftover volumes or raise the quota.'
names:
  - 'quota'
  - 'quota[\s-]+(set|update|show)|(raise|increase|higher|larger)[\s\S]{0,40}quota|(delete|remove|clean)[\s\S]{0,40}(volumes|snapshots)|left\s*over'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
