#!/usr/bin/env bash
# 36. Create only if absent
etcdctl txn <<< $'create("k") = "0"\n\nput k v\n\nget k\n'
etcdctl txn <<< $'create("k") = "0"\n\nput k v\n\nget k\n'
