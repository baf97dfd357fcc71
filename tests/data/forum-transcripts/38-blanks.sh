#!/usr/bin/env bash
# 38. Blanks that aren't, a no-break and a full-width space: one long key, whose value is waited for
& one etcdctl put /abc 111
@sleep 0.5
@eof one
@wait one
& two etcdctl put /abc　111
@sleep 0.5
@eof two
@wait two
etcdctl get /abc --prefix
