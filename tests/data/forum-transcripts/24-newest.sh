#!/usr/bin/env bash
# 24. The newest value of all
etcdctl put b 1
etcdctl put c 1
etcdctl put a 1
etcdctl get --prefix "" --sort-by=MODIFY --order=DESCEND --limit=1
etcdctl get --prefix "" --sort-by=MODIFY --limit=1
