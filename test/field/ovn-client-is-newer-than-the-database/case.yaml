source: https://github.com/ovn-org/ovn/issues/70
program: ovn 20.12
command: doctor
answer: 'ovn-nbctl is newer than the schema of the northbound database. Use a client of the same release, or upgrade the database.'
names:
  - 'schema|(client|ovn-nbctl|program|database)[\s\S]{0,50}(newer|older)|(newer|older)[\s\S]{0,40}(client|database)|same\s+(release|version)'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
