#!/usr/bin/env bash
# 4. etcd.io "Multiple writes in a transaction", as it is meant
etcdctl put badge bad
& txn etcdctl txn --interactive
@sleep 0.5
@send txn value("badge") = "bad"
@send txn
@send txn del badge
@send txn
@send txn put badge good
@send txn
@wait txn
etcdctl get badge
