#!/usr/bin/env bash
# Records anew what Debian's programs say to the lines behind a `$ ` in the texts here: what they
# print, `! ` before each complaint, `%` where a last line has no end, and the exit status.
cd "$(dirname "$0")" || exit
export LC_ALL=C.UTF-8 TZ=UTC
[ $# = 0 ] && set -- *.txt
for text; do
  own=$(mktemp -d)
  mkdir "$own/work"
  while IFS= read -r line; do
    printf '%s\n' "$line"
    [[ $line = '$ '* ]] || continue
    (cd "$own/work" && eval "${line#\$ }") > "$own/out" 2> "$own/err" < /dev/null
    status=$?
    sed '$a\' "$own/out" | sed 's/ root root / etcd etcd /' > "$own/whole"
    [ -s "$own/out" ] && [ -n "$(tail -c 1 "$own/out" | tr '\n' ' ' | tr -d ' ')" ] &&
      sed -i '$s/$/%/' "$own/whole"
    cat "$own/whole"
    sed 's/^.*record.sh: line [0-9]*: /! /; t; s/^/! /' "$own/err"
    [ $status = 0 ] || echo "= $status"
  done < <(grep '^\$ \|^# ' "$text") > "$own/new"
  mv "$own/new" "$text"
  rm -r "$own"
done
