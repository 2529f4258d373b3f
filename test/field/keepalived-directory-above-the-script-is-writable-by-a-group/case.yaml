source: https://github.com/acassen/keepalived/issues/842
program: keepalived 1.3.2
command: doctor
answer: 'A directory on the path of the script is writable by a group other than root. Only root may be able to write the script and every directory above it.'
names:
  - 'writ(e)?able|(can|may|could)\s+(write|change|modify)|chmod|chown'
  - 'director(y|ies)|\bpath\b|parent|folder'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
