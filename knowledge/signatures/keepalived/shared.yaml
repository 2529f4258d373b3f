# What signatures of several files here have in common.

shared:
  address-stays: The address does not move as it should.
  try-failover: Try a failover after each change of the host or its container.
  reload: '`systemctl reload keepalived`'
  take-newer: Take a release of the 2 series, whose `keepalived -t` tests the file.
  test-and-reload: '`keepalived -t` lists all that is wrong in the file; then `systemctl reload keepalived`'
  other-settings: Keepalived runs with other settings than the file has.
  test-first: Run `keepalived -t` before each reload.
