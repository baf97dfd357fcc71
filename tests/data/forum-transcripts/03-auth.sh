#!/usr/bin/env bash
# 3. etcd.io "Demo": auth, the password typed by hand
ENDPOINTS=localhost:2379
etcdctl --endpoints=${ENDPOINTS} role add root
etcdctl --endpoints=${ENDPOINTS} role grant-permission root readwrite cfg
etcdctl --endpoints=${ENDPOINTS} role get root
& add etcdctl user add root
@sleep 0.5
@send add 123
@sleep 0.2
@send add 123
@wait add
etcdctl --endpoints=${ENDPOINTS} user grant-role root root
etcdctl --endpoints=${ENDPOINTS} user get root
etcdctl --endpoints=${ENDPOINTS} auth enable
etcdctl --endpoints=${ENDPOINTS} --user=root:123 put cfg 1
etcdctl --endpoints=${ENDPOINTS} get cfg
etcdctl --endpoints=${ENDPOINTS} --user=root:123 get cfg1
