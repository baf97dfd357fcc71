#!/usr/bin/env bash
# 28. Words of version 2
etcdctl ls /
etcdctl set a 1
etcdctl mkdir /d
etcdctl cluster-health
