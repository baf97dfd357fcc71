#!/usr/bin/env bash
# A watch for so many seconds
etcdctl put tick 1
etcdctl put tick 2
timeout 2 etcdctl watch tick --rev=2; echo "exit $?"
timeout 5 etcdctl get tick --print-value-only; echo "exit $?"
