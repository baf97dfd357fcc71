#!/usr/bin/env bash
# 30. "Show me what I may see"
etcdctl role add app
etcdctl role grant-permission app --prefix read /app/
etcdctl user add root:pw
etcdctl user grant-role root root
etcdctl user add kim:pw
etcdctl user grant-role kim app
etcdctl auth enable
etcdctl --user kim:pw get "" --prefix
etcdctl --user kim:pw get /app/ --from-key
etcdctl --user kim:pw get /app/ --prefix
