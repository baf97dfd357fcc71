#!/usr/bin/env bash
# 10. A lab sheet: leader loss, quorum loss
etcdctl put beat 1
@node-kill 1
@await-leader
export ETCDCTL_ENDPOINTS=127.0.0.1:22379
etcdctl put beat 2
@node-kill 3
while :; do etcdctl put beat $(date +%s) || { echo LOST; break; }; sleep 0.1; done
etcdctl get beat
etcdctl get beat --consistency=s
