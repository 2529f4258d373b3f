set -e
@SSH_CONNECTION@
umask 077
mkdir -p @STEPS@ @FAILED@
changed=no
@PUT_RUN@
@PUT_SERVICE@
@PUT_TIMER@
[ "$changed" = no ] || systemctl daemon-reload
[ "$(systemctl is-enabled @UNIT@.service)" = enabled ] || systemctl --quiet enable @UNIT@.service
@START_TIMER@
systemctl --no-warn stop @UNIT@.service
systemctl reset-failed @UNIT@.service 2>/dev/null || :
rm -f @DIRECTORY@/given-up
ssh_connection >@DIRECTORY@/connection
last=$(ls @STEPS@ | tail -n 1); last=${last%%.*}; last=${last:-1000}
keep() {
  for step in @STEPS@/*; do [ "${step#*/steps/*.}" != "$1" ] || return 0; done
  last=$((last + 1))
  rm -rf @DIRECTORY@/new; mkdir @DIRECTORY@/new
  (cd @DIRECTORY@/new; undo >back)
  sync @DIRECTORY@/new/* @DIRECTORY@/new
  rm -rf "@FAILED@/$1"
  mv -T @DIRECTORY@/new "@STEPS@/$last.$1"
}
@KEEP_STEPS@
sync @STEPS@
