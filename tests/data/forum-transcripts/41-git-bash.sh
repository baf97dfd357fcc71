#!/usr/bin/env bash
# 41. Git Bash rewrites `/app/k`: what it then stores
etcdctl put "C:/Program Files/Git/app/k" v
etcdctl get "" --prefix --keys-only
