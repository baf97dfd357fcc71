#!/usr/bin/env bash
# 45. An alias first
alias etcdctl='etcdctl --endpoints=http://127.0.0.1:22379'
etcdctl put a 1
etcdctl get a
