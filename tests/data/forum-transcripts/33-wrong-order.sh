#!/usr/bin/env bash
# 33. Replace in the wrong order
@node-kill 3
sleep 6
etcdctl member add infra4 --peer-urls=http://127.0.0.1:42380
