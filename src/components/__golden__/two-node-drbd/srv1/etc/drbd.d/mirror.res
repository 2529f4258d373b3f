# Written by hastack; local changes are overwritten.
# To change an option: `config:` in the spec.

resource mirror {
  device /dev/drbd0;
  disk /var/lib/hastack/mirror/disk;
  meta-disk internal;
  disk {
    fencing resource-and-stonith;
    on-io-error detach;
    c-max-rate 875M;
    c-min-rate 10M;
    c-fill-target 1M;
  }
  net {
    protocol C;
    cram-hmac-alg sha1;
    shared-secret "secret:drbd/mirror";
    csums-alg sha1;
    verify-alg sha1;
    after-sb-0pri discard-zero-changes;
    after-sb-1pri consensus;
    after-sb-2pri disconnect;
    timeout 30;
    ping-int 4;
    ping-timeout 10;
    connect-int 4;
  }
  handlers {
    fence-peer "/usr/local/lib/hastack/mirror/fence-peer";
    unfence-peer "/usr/local/lib/hastack/mirror/fence-peer unfence";
  }
  on srv1 {
    address 10.10.10.11:7788;
  }
  on srv2 {
    address 10.10.10.12:7788;
  }
}
