#!/usr/bin/env bash
# 23. Delete a prefix with curl
etcdctl put tea1 green
etcdctl put tea2 black
etcdctl put u 1
curl -s http://localhost:2379/v3/kv/deleterange -X POST -d '{"key":"dGVh","range_end":"dGVi"}'
curl -s http://localhost:2379/v3/kv/range -X POST -d '{"key":"AA==","range_end":"AA==","keys_only":true}'
