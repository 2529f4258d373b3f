source: https://github.com/nextcloud/vm/issues/509
program: mariadb 10.2
command: doctor
answer: 'Another mysqld still runs on the same data directory and holds the lock: find and stop it.'
names:
  - '(another|second|other|old|earlier) .{0,20}(mysqld|mariadb|server|process|instance)'
  - '\bstop|\bkill|\bend it|still run|\bholds?\b|pgrep|lsof|fuser|\bps '
added: 2026-12-26T14:00:00Z
labelled: model
first: found
