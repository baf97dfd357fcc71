#!/usr/bin/env bash
# 35. Not equal to nothing
etcdctl txn <<EOF
value("ghost") != "x"

put a yes

put a no

EOF
etcdctl get a
etcdctl txn <<EOF
version("ghost") = "0"

put a yes

put a no

EOF
etcdctl get a
