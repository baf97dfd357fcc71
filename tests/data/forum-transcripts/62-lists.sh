#!/usr/bin/env bash
# Keys and flags in lists
keys=(shelf/1 shelf/2 "shelf/the third")
for key in "${keys[@]}"; do etcdctl put "$key" "${#key} letters"; done
flags=(--prefix --keys-only)
etcdctl get shelf/ "${flags[@]}" | sed '/^$/d'
declare -A want=([shelf/1]="7 letters" [shelf/2]="none")
for key in shelf/1 shelf/2; do [[ $(etcdctl get $key --print-value-only) == "${want[$key]}" ]] && echo "$key is right" || echo "$key is wrong"; done
if [ "$1" = --reset ]; then dropped=(shelf/ old/); for p in "${dropped[@]}"; do etcdctl del --prefix "$p"; done; fi
etcdctl get shelf/ --prefix --count-only --write-out=fields | grep Count
