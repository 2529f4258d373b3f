# What signatures of several files here have in common.

shared:
  test-and-reload: '`haproxy -c -f /etc/haproxy/haproxy.cfg && systemctl reload-or-restart haproxy`'
  file-refused: HAProxy does not start; after a reload the old configuration goes on.
  test-and-watch: Test the file before each reload, and look at the states of the servers after it.
  down: HAProxy does not start.
  start-once: 'Start it once by its unit after each change to `global`: `haproxy -c` does not try these steps.'
  test-first: Test the file before each reload.
  test-with-release: Test the file with the release that will run it.
  requests-fail: Some requests fail.
  watch-sessions: Watch the states at the end of sessions in the log of HAProxy.
  test: '`haproxy -c -f /etc/haproxy/haproxy.cfg`: file, line and cause'
