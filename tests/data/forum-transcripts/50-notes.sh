#!/usr/bin/env bash
# 50. A transfer with `//` notes
etcdctl put Ann 200
etcdctl put Bob 200
etcdctl txn <<EOF
value("Ann") = "200" //check

put Ann 100 //minus
put Bob 300 //plus


EOF
etcdctl get Ann
etcdctl get Bob
