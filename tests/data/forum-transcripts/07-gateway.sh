#!/usr/bin/env bash
# 7. etcd.io "Why gRPC gateway"
<<NOTE
tea is 'dGVh' in Base64
NOTE
curl -sL http://localhost:2379/v3/kv/put \
  -X POST -d '{"key": "dGVh", "value": "Z3JlZW4="}'
curl -sN http://localhost:2379/v3/watch \
  -X POST -d '{"create_request": {"key":"dGVh"} }' &
sleep 1
curl -L http://localhost:2379/v3/kv/put \
  -X POST -d '{"key": "dGVh", "value": "YmxhY2s="}' >/dev/null 2>&1
sleep 1
curl -sL http://localhost:2379/v3/kv/range -X POST -d '{"key": "dGVh", "range_end": "dGVi"}'
