#!/usr/bin/env bash
# 46. "Restore doesn't restore"
etcdctl put a 1
etcdctl snapshot save a.db
etcdctl put a 2
etcdctl --endpoints=127.0.0.1:2379 snapshot restore a.db
ls -d default.etcd
etcdctl get a
