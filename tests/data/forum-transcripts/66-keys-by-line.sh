#!/usr/bin/env bash
# Each key in its turn, counted where the loop stands
for n in 1 2 3; do etcdctl put job/$n open > /dev/null; done
count=0
while read -r key; do [ -z "$key" ] && continue; etcdctl put "$key" done > /dev/null; count=$((count + 1)); done < <(etcdctl get job/ --prefix --keys-only)
echo "$count jobs"
diff <(etcdctl get job/1 --print-value-only) <(etcdctl get job/2 --print-value-only) && echo "the same"
save() { etcdctl get "$1" --print-value-only | grep -q done; echo "looked at $1"; }
set -e
save job/1 || echo "caught"
set +e
