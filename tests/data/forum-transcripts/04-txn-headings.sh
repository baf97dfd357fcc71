#!/usr/bin/env bash
# 4. The same with its headings typed along
etcdctl put badge bad
& txn etcdctl txn --interactive
@sleep 0.5
@send txn
@send txn compares:
@wait txn
