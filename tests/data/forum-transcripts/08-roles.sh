#!/usr/bin/env bash
# 8. etcd.io "Role-based access control"
etcdctl role add reader
etcdctl role grant-permission reader read /app/name
etcdctl role grant-permission reader --prefix=true read /app/
etcdctl role grant-permission reader write /app/log
etcdctl role grant-permission reader readwrite key1 key5
etcdctl role get reader
etcdctl user add kim:pw1
etcdctl user grant-role kim reader
etcdctl user get kim --detail
etcdctl role revoke-permission reader /app/log
