#!/usr/bin/env bash
# 18. A value that begins with a dash
etcdctl put temp -5
etcdctl put -- temp -5
etcdctl get temp
