#!/usr/bin/env bash
# 45. One file exports the endpoints and puts them into the alias
export ETCDCTL_ENDPOINTS=http://127.0.0.1:2379
alias etcdctl='etcdctl --endpoints=http://127.0.0.1:2379'
etcdctl put a 1
