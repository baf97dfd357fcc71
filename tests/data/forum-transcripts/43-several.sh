#!/usr/bin/env bash
# 43. Several keys in one watch
& two etcdctl watch -i
@sleep 0.5
@send two watch foo
@send two watch zoo
etcdctl put foo 1
etcdctl put zoo 2
@lines two 6
@int two
& page etcdctl watch -i
@sleep 0.5
@send page $ watch foo
@sleep 0.5
@int page
