@SSH_CONNECTION@
by() { sed -n "s/.* dev \([^ ]*\).*/$1 \1/p"; }
{
  ip -o address show scope global | awk '$3 == "inet" || !/ dynamic / { print "address", $2, $4 }'
  ip -4 route show default | by default
  ip -6 route show default | grep -v ' proto ra ' | by default
  set -- $(ssh_connection)
  case "$3" in
    '') ;;
    *%*) echo "ssh ${3#*%}" ;;
    *)
      ip -o address show | awk -v own="$3" '{ split($4, a, "/") } a[1] == own { print "ssh", $2 }'
      ip route get "$1" from "$3" 2>/dev/null | by ssh
      ;;
  esac
} | while read -r what name address; do
  name=${name%%@*}
  ip -o link show dev "$name" | grep -q ' master ' || echo "$what $name $address"
done
echo @END@
