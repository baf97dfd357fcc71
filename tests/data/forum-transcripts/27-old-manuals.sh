#!/usr/bin/env bash
# 27. Old manuals
etcdctl PUT a 1
etcdctl range a
etcdctl put a 1 --lease=0x1234abcd
