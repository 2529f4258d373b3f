#!/bin/sh
# flake8 on every .py file and ShellCheck on every .sh file, except samples of other people's files and golden files.
# mypy on the host programs.
set -eu
cd "$(dirname "$0")/.."

each() {
  pattern=$1
  shift
  find .ci bench examples scripts src test \( -path test/field -o -name __golden__ -o -name .hastack \) -prune \
    -o -type f -name "$pattern" -exec "$@" {} +
}

status=0
each '*.py' flake8 --max-line-length 120 || status=1
each '*.sh' shellcheck || status=1
# One component at a time: their module names may collide. OpenStack's libraries have no type annotations.
for component in src/components/*/ src/lab/; do
  find "$component" -name __golden__ -prune -o -type f -name '*.py' \
    -exec mypy --strict --disable-error-code import --no-error-summary --cache-dir build/mypy {} + || status=1
done
exit "$status"
