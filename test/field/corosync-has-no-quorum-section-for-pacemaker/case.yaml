source: https://github.com/corosync/corosync/issues/718
program: corosync 3
command: audit
answer: 'corosync.conf has no quorum section, so Pacemaker cannot connect. Add quorum { provider: corosync_votequorum }.'
names:
  - 'votequorum|quorum\s+(section|block|provider)|quorum\.provider|quorum\s*\{'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
