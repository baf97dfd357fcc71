#!/usr/bin/env bash
# 1. etcd.io "Demo": access, prefix, delete
export ETCDCTL_API=3
H=127.0.0.1
ENDPOINTS=$H:2379,$H:22379,$H:32379
etcdctl --endpoints=$ENDPOINTS member list
etcdctl --endpoints=$ENDPOINTS put motto "Good Morning!"
etcdctl --endpoints=$ENDPOINTS get motto
@mask "member_id":<MEMBER.>
etcdctl --endpoints=$ENDPOINTS --write-out="json" get motto
etcdctl --endpoints=$ENDPOINTS put tea1 green
etcdctl --endpoints=$ENDPOINTS put tea2 black
etcdctl --endpoints=$ENDPOINTS put tea3 white
etcdctl --endpoints=$ENDPOINTS get tea --prefix
etcdctl --endpoints=$ENDPOINTS del tea --prefix
