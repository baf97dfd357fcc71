#!/usr/bin/env bash
# 15. etcd.io "How to add and remove members": replace a dead one
@node-kill 3
etcdctl member list
MEMBER_ID=$(etcdctl member list | grep 32380 | cut -d, -f1)
etcdctl --endpoints=127.0.0.1:2379,127.0.0.1:22379 member remove ${MEMBER_ID}
sleep 6 # at once the rest still counts as unhealthy
etcdctl --endpoints=127.0.0.1:2379,127.0.0.1:22379 \
	member add infra4 --peer-urls=http://127.0.0.1:42380
etcdctl member list | cut -d, -f2-
