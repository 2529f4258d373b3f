#!/bin/sh
# Starts Pebble, Let's Encrypt's test CA, on a twin, and prints the certificates to trust: its own and its new root.
# Arguments: the address and port to listen on, and the lifetime of its certificates in seconds.
set -eu
address=$1 port=$2 lifetime=$3
if ! command -v pebble >/dev/null; then
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends pebble
fi >&2
cd /srv/pebble
[ -e own.crt ] || openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble -days 30 \
  -addext "subjectAltName=IP:$address" -keyout own.key -out own.crt 2>/dev/null
cat >pebble.json <<END
{ "pebble": {
  "listenAddress": "$address:$port", "managementListenAddress": "$address:15000",
  "certificate": "/srv/pebble/own.crt", "privateKey": "/srv/pebble/own.key",
  "httpPort": 80, "tlsPort": 443, "certificateValidityPeriod": $lifetime
} }
END
systemctl stop pebble 2>/dev/null || :
# Without reuse, every order is validated. It still rejects some nonces on purpose.
systemd-run --quiet --collect --unit pebble --setenv PEBBLE_VA_NOSLEEP=1 --setenv PEBBLE_AUTHZREUSE=0 \
  pebble -config /srv/pebble/pebble.json
cat own.crt
curl -fs --retry 60 --retry-all-errors --retry-delay 1 --cacert own.crt "https://$address:15000/roots/0"
