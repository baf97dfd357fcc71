#!/usr/bin/env bash
# 3. The same pasted whole: a prompt for a password swallows the two lines behind it
etcdctl role add root
& add etcdctl user add root
@sleep 0.5
@send add etcdctl user grant-role root root
@sleep 0.2
@send add etcdctl user get root
@wait add
etcdctl auth enable
