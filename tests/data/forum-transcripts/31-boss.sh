#!/usr/bin/env bash
# 31. An admin who isn't called root
etcdctl role add root
etcdctl user add boss:x
etcdctl user grant-role boss root
etcdctl auth enable
