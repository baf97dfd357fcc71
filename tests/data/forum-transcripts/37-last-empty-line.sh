#!/usr/bin/env bash
# 37. A here-document without the last empty line
etcdctl txn <<EOF
value("n") = "0"

put n 1

get n
EOF
etcdctl get n
