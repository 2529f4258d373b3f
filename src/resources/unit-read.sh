[ -d /run/systemd/system ] || exit 0
for again in 1 2 3 4 5 6; do
  show=$(@SHOW_UNITS@) || exit 0
  case "$show" in *NeedDaemonReload=yes*) [ "$again" = 6 ] || sleep 0.5 ;; *) break ;; esac
done
@SET_PATHS@
i=0
stamp() {
  echo "unit $i"; i=$((i + 1)); v=
  if [ -f "$1" ]; then IFS= read -r v <"$1" || :; fi
  printf 'Stamp=%s\n' "$v"
  l=
  if [ -f "$2" ]; then echo Held=yes
  elif [ -f "$3" ]; then while IFS= read -r l && @IS_OTHER_LINE@; do :; done <"$3"; fi
  @REPORT_HELD@
}
stamp "$1" "$2" "$3"; shift 3
while IFS= read -r l; do
  # An empty line stands between two units.
  if [ -z "$l" ]; then if [ $# -gt 0 ]; then stamp "$1" "$2" "$3"; shift 3; fi; else printf '%s\n' "$l"; fi
done <<SHOW
$show
SHOW
echo @END_MARK@
