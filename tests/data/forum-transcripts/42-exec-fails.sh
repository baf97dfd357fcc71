#!/usr/bin/env bash
# 42. The same with programs that fail
& exit etcdctl watch cfg -- sh -c 'echo one; exit 3'
etcdctl put cfg 1
@wait exit
& none etcdctl watch cfg -- nosuchprogram
etcdctl put cfg 1
@wait none
