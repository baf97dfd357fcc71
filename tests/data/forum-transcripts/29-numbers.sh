#!/usr/bin/env bash
# 29. Rights with `*` and numbers
etcdctl role add items
etcdctl role grant-permission items readwrite item0 item100
etcdctl role grant-permission items read '/app/*'
etcdctl user add root:pw
etcdctl user grant-role root root
etcdctl user add kim:pw
etcdctl user grant-role kim items
etcdctl auth enable
etcdctl --user kim:pw get item20
etcdctl --user kim:pw get item020
etcdctl --user kim:pw get /app/x
