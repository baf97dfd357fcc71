#!/usr/bin/env bash
# 51. A page that is simply wrong, refuted
etcdctl put foo bar
etcdctl get foo -w json
etcdctl put foo new
etcdctl get foo --rev=2