#!/usr/bin/env bash
# 26. The lease died while I typed
ID=$(etcdctl lease grant 1 | cut -d' ' -f2)
sleep 4
etcdctl put k v --lease=$ID
