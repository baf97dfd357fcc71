#!/usr/bin/env bash
# 5. etcd.io "Interacting with etcd": history and compaction
etcdctl put menu soup         # revision = 2
etcdctl put menu1 rice        # revision = 3
etcdctl put menu soup_new     # revision = 4
etcdctl put menu1 rice_new    # revision = 5
etcdctl get --rev=4 menu menu9
etcdctl get --rev=3 menu menu9
etcdctl get --rev=1 menu menu9 # before everything
& watch etcdctl watch --rev=2 menu
@lines watch 6
@int watch
etcdctl compact 5
etcdctl get --rev=4 menu
