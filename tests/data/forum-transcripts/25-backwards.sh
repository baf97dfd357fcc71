#!/usr/bin/env bash
# 25. Page backwards
for i in $(seq 9); do etcdctl put $i v > /dev/null; done
etcdctl get 5 --from-key --keys-only --order=DESCEND --limit=2
etcdctl get 0 8 --order=DESCEND --limit=2 --keys-only
