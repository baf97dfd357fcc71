#!/usr/bin/env bash
# 16. `!` in quotes
etcdctl put t "Hello World!"
etcdctl put t 'Hello World!'
etcdctl get t
