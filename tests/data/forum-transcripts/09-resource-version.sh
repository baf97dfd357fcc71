#!/usr/bin/env bash
# 9. A lab sheet: resourceVersion is a revision, and then it is gone
K=/registry/configmaps/default/rv
for v in 1 2 3; do etcdctl put $K v$v; done
etcdctl get $K -w json | jq '.header.revision, .kvs[0].create_revision, .kvs[0].mod_revision, .kvs[0].version'
& watch etcdctl watch /registry/configmaps/default/rv --rev=2
@lines watch 9
@int watch
etcdctl compact 4
etcdctl watch $K --rev=2
