#!/usr/bin/env bash
# 22. "Delete all previous values"
etcdctl put cfg 1
etcdctl put cfg 2
etcdctl del cfg --prev-kv
etcdctl get cfg --rev=2
