#!/usr/bin/env bash
# 2. etcd.io "How to watch keys": each watch in a shell of its own
ENDPOINTS=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379
& one ENDPOINTS=127.0.0.1:2379; etcdctl --endpoints=$ENDPOINTS watch price1
etcdctl --endpoints=$ENDPOINTS put price1 1000
@lines one 3
@int one
& all etcdctl watch price --prefix
etcdctl --endpoints=$ENDPOINTS put price1 10
etcdctl --endpoints=$ENDPOINTS put price2 20
@lines all 6
@int all
