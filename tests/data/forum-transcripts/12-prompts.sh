#!/usr/bin/env bash
# 12. A Chinese list of commands, its prompts and outputs left out
etcdctl put web1 value1
etcdctl get web --prefix
etcdctl put name li --lease=67b96bd7a874305b
