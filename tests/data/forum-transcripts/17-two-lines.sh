#!/usr/bin/env bash
# 17. A value with two lines
echo -e "one\ntwo" | etcdctl put memo
etcdctl get memo
etcdctl put memo <<EOF
one
two
EOF
etcdctl get memo
