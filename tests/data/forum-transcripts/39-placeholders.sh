#!/usr/bin/env bash
# 39. `<placeholders>`
etcdctl watch k --rev=<create_revision>
etcdctl put k v --lease=<lease_id> --prev-kv
