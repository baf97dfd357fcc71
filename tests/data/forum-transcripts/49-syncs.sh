#!/usr/bin/env bash
# 49. Syncs against commits
curl -s http://127.0.0.1:2379/metrics | grep -E '^etcd_disk_(wal_fsync|backend_commit)_duration_seconds_(sum|count)' | cut -d' ' -f1
