#!/usr/bin/env bash
# The recipe of etcd's guide for a full store: compact up to the current revision
for n in 1 2 3; do etcdctl put load/$n "value $n" > /dev/null; done
rev=$(etcdctl endpoint status --write-out="json" | egrep -o '"revision":[0-9]*' | egrep -o '[0-9].*')
echo "up to $rev"
etcdctl compact $rev
etcdctl get load/ --prefix --keys-only --rev=2
