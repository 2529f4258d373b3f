#!/bin/sh
# Takes back changes that were not confirmed. Written by hastack.
exec 9>@DIRECTORY@/lock
flock 9
cd @STEPS@ || exit 0
for try in $(seq @UNDO_TRIES@); do
  [ "$try" = 1 ] || sleep 5
  for step in $(ls -r); do
    if said=$(cd "$step" && sh -e ./back 2>&1); then rm -rf -- "$step"; else printf '%s\n' "$said" | tee "$step/error" >&2; fi
  done
  [ -n "$(ls)" ] || exit 0
done
touch @DIRECTORY@/given-up
for step in *; do sync "$step/error"; mv -T -- "$step" "@FAILED@/${step#*.}"; done
sync @FAILED@ @STEPS@
echo 'giving up; the earlier state is in @FAILED@' >&2
exit 1
