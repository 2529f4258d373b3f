source: https://github.com/ceph/ceph-ansible/issues/6531
program: ceph 16
command: doctor
answer: 'The pools want two copies on different hosts, and all OSDs are on one host: add a host, or change the failure domain or the size.'
names:
  - 'failure.domain|chooseleaf|crush rule|(fewer|too few|not enough|more|another|second|add an?|different) (OSD )?hosts?'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
