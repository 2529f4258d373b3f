#!/bin/sh
# flake8 on every .py file, ShellCheck on every .sh file and `perl -c` on every .pl file, except samples of other people's
# files and golden files. mypy on the host programs. scripts/lint/program-exceptions.txt lists the exceptions.
set -eu
cd "$(dirname "$0")/.."
exceptions=$(grep -v '^#' scripts/lint/program-exceptions.txt)
listed=$(printf '%s\n' "$exceptions" | cut -d ' ' -f 1)

# Files that match a pattern below some directories, without the exceptions.
files() {
  pattern=$1
  shift
  find "$@" \( -path test/field -o -name __golden__ -o -name .hastack \) -prune -o -type f -name "$pattern" -print |
    grep -vxF "$listed" || :
}

each() {
  pattern=$1
  shift
  files "$pattern" .ci bench examples scripts src test | xargs -r -d '\n' "$@"
}

status=0
each '*.py' flake8 --max-line-length 120 || status=1
each '*.sh' shellcheck || status=1
each '*.pl' -n 1 perl -c || status=1
# One component at a time: their module names may collide. OpenStack's libraries have no type annotations.
for component in src/components/*/ src/*/; do
  [ "$component" != src/components/ ] || continue
  files '*.py' "$component" |
    xargs -r -d '\n' mypy --strict --disable-error-code import --no-error-summary --cache-dir build/mypy || status=1
done
while read -r file option; do
  case $file in
    *.py) set -- flake8 --max-line-length 120 ${option:+"$option"} - ;;
    *.sh) set -- shellcheck --shell=sh ${option:+"$option"} - ;;
    *.pl) set -- perl -c ${option:+"$option"} - ;;
  esac
  if [ ! -f "$file" ] || ! sed 's/@[A-Z][A-Z0-9_]*@/1/g' "$file" | "$@"; then
    echo "$file: lint failed" >&2
    status=1
  fi
done <<EOF
$exceptions
EOF
exit "$status"
