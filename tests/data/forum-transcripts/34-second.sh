#!/usr/bin/env bash
# 34. One member, and a second that can't come
@cluster 1
etcdctl member add b --peer-urls=http://127.0.0.1:9
etcdctl put a 1
etcdctl get a --consistency=s
