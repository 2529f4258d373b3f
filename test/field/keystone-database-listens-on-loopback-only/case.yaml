source: https://github.com/iesgn/openstack-debian-ansible/issues/1
program: keystone, mysql
command: doctor
answer: 'The database listens on the loopback address only: change bind-address.'
names:
  - 'bind[_-]address|listens?[\s\S]{0,40}(loopback|localhost|127\.0\.0\.1|another\s+address|other\s+address)'
added: 2026-12-26T15:00:00Z
labelled: model
first: missed
now: found
