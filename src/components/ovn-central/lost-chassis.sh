#!/bin/sh
# Written by hastack. Argument: the other server.
forgotten=
while sleep 2; do
  [ -S @SOCKET@ ] || { forgotten=; continue; }
  # A server that still replicates is up. This costs far less than asking Pacemaker.
  ! grep -qs cs:Connected /proc/drbd || { forgotten=; continue; }
  members=$(crm_node --partition) || continue
  case " $members " in
    *" $1 "*) forgotten= ;;
    *)
      # Poll less often while this server takes over.
      [ -z "$forgotten" ] || { sleep 8; continue; }
      ovn-sbctl --db=unix:@SOCKET@ --timeout=10 --if-exists chassis-del "$1" || continue
      forgotten=yes
      echo "$1 has left the cluster: its routers come here" ;;
  esac
done
