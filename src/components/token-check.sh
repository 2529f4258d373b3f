export CURL_CA_BUNDLE=@CA_FILE@; login=@LOGIN_FILE@; cache=@CACHE_FILE@; umask 077
[ -e "$login" ] || { echo 'not checked before the next apply'; exit 0; }
ask() {
  code=$(echo "X-Auth-Token: $token" | curl -s -m 15 -H @- -o /dev/null -w '%{http_code}' "$(echo "$2" | sed "s/%(tenant_id)s/$project/")")
  case $code in 200 | 403) ;; 000) echo "$1 does not answer" ;; *) echo "$1 answers $code" ;; esac
}
ask_all() {
  token=$(printf '%s\n' "$answer" | tr -d '\r' | sed -n 's/^x-subject-token: //Ip')
  project=$(printf '%s\n' "$answer" | tail -n 1 | python3 -Sc 'import json; print(json.loads(input())["token"]["project"]["id"])' 2>/dev/null)
  set -- @NAMES_AND_URLS@
  failed=$(while [ $# -gt 0 ]; do ask "$1" "$2" & shift 2; done | sort | paste -sd ';' | sed 's/;/; /g')
}
failed=401
if [ -n "$(find "$cache" -mmin -1 2>/dev/null)" ]; then answer=$(cat "$cache"); ask_all; fi
case $failed in *401*)
  answer=$(curl -sSfi -m 15 --json "@$login" @TOKENS_URL@ 2>&1) ||
    { echo "keystone issues no token: $(printf '%s\n' "$answer" | grep -a '^curl')"; exit 1; }
  printf '%s\n' "$answer" >"$cache"; ask_all
esac
[ -z "$failed" ] || { echo "$failed"; exit 1; }
echo @NAMES@
