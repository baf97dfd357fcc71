#!/usr/bin/env bash
# Records what Debian's bash prints for each script here, its exit status behind it. Needs jq, gawk and Python 3.11.
cd "$(dirname "$0")" || exit
for script in ${1:-*.sh}; do
  [[ $script == record* ]] && continue
  own=$(mktemp -d)
  (cd "$own" && LC_ALL=C.UTF-8 bash -O expand_aliases) < "$script" > "${script%.sh}.out" 2> /dev/null
  status=$?
  [ $status = 0 ] || echo "= $status" >> "${script%.sh}.out"
  rm -r "$own"
done
