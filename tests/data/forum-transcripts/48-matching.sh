#!/usr/bin/env bash
# 48. Delete what matches a word
etcdctl put /registry/old-app/a 1
etcdctl put /registry/old-app/b 1
etcdctl put /registry/new-app 1
etcdctl get /registry --prefix --keys-only | grep old-app | xargs -I{} etcdctl del {}
etcdctl get /registry --prefix --keys-only
