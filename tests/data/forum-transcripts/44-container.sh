#!/usr/bin/env bash
# 44. Through a container: the inner line
etcdctl put /registry/a 1
sh -c "ETCDCTL_API=3 etcdctl get / --prefix --keys-only"
