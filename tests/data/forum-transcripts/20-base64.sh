#!/usr/bin/env bash
# 20. "Encrypted" JSON
etcdctl put tea green
etcdctl get tea -w json | jq -r '.kvs[0].value'
etcdctl get tea -w json | jq -r '.kvs[0].value' | base64 -d
