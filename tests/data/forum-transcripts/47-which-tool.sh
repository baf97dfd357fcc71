#!/usr/bin/env bash
# 47. Which tool restores?
etcdctl snapshot save a.db
etcdutl snapshot status a.db
etcdctl snapshot restore a.db --name infra1
etcdutl snapshot restore a.db --data-dir new.etcd
ls new.etcd/member
