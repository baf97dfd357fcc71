#!/usr/bin/env bash
# 42. Run something at each change
& env etcdctl watch cfg -- sh -c "env | grep WATCH_ | sort"
& echo etcdctl watch cfg -- sh -c 'echo "$ETCD_WATCH_KEY is $ETCD_WATCH_VALUE"'
etcdctl put cfg 1
etcdctl put cfg 2
etcdctl del cfg
@lines echo 12
@int echo
@lines env 21
@int env
