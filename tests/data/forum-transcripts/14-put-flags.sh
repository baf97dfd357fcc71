#!/usr/bin/env bash
# 14. etcdctl's own README, examples of put
etcdctl put foo bar --lease=1234abcd
curl -s http://localhost:2379/v3/lease/grant -d '{"ID": 305441741, "TTL": 600}'
etcdctl put foo bar --lease=1234abcd
etcdctl get foo
etcdctl put foo --ignore-value # to detach the lease
etcdctl lease timetolive 1234abcd --keys
etcdctl put foo bar --lease=1234abcd
etcdctl put foo bar1 --ignore-lease # keeps it
etcdctl lease timetolive 1234abcd --keys
etcdctl put foo bar1 --prev-kv
etcdctl lease timetolive 1234abcd --keys
