#!/usr/bin/env bash
# 11. A Chinese article on leases: it ran out while the author was away
LEASE=$(etcdctl lease grant 2 | awk '{print $2}')
etcdctl put --lease=$LEASE /abc 111 --user=root:root
etcdctl get /abc --user=root:root
sleep 5
etcdctl lease timetolive $LEASE
etcdctl lease keep-alive $LEASE --user=root:root
etcdctl get /abc
