# shellcheck shell=sh
# Prints InnoDB's UUID:SEQNO, cached in $POSITION, or fails. No mariadbd may be running. Written by hastack; do not edit.
galera_position() (
  install -d -m 755 "${POSITION%/*}"
  exec 9>"$POSITION.lock"
  flock -w "$RECOVERY_SECONDS" 9 || exit 1
  if [ "$(sed -n 2p "$POSITION" 2>/dev/null)" != "$(stat -c '%i %Y' "$DATA/ibdata1")" ]; then
    install -d -o mysql -g mysql -m 755 /run/mysqld
    found=$(timeout -k 5 "$RECOVERY_SECONDS" galera_recovery 2>/dev/null 9>&- | sed -n 's/.*--wsrep_start_position=//p')
    [ -n "$found" ] || exit 1
    { echo "$found"; stat -c '%i %Y' "$DATA/ibdata1"; } >"$POSITION.new"
    mv "$POSITION.new" "$POSITION"
  fi
  sed -n 1p "$POSITION"
)
