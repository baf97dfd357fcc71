#!/usr/bin/env bash
# 21. Everything as key=value
etcdctl put a 1
etcdctl put b "two words"
etcdctl get "" --prefix -w json | jq -r '.kvs[] | "\(.key|@base64d)=\(.value|@base64d)"'
