source: https://github.com/haproxy-unofficial-obsolete-mirrors/haproxy/issues/51
program: haproxy 1.5
command: audit
answer: 'Two frontends listen on the same address and port 8471; both start, and the kernel spreads the connections over them.'
names:
  - '8471'
  - 'same (address|port|socket)|twice|\bboth\b|duplicate|reuseport|also (binds|listens|bound)|already|two (frontends|proxies|sections)'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
