#!/usr/bin/env bash
# 6. etcd.io "Maintenance": fill the quota and recover
@etcd --quota-backend-bytes=16777216
while true; do head -c 1000000 /dev/urandom | etcdctl put blob > /dev/null || break; sleep 0.2; done
etcdctl alarm list
rev=$(etcdctl --endpoints=:2379 endpoint status -w json | grep -o '"revision":[0-9]*' | cut -d: -f2)
[ "$rev" -gt 3 ] && echo "more than three"
etcdctl compact $rev > /dev/null
etcdctl defrag --cluster
etcdctl alarm disarm
etcdctl put after 1
