#!/usr/bin/env bash
# Records what bash and etcd print for each case here: record.sh FOLDER [CASE.sh…], where FOLDER has
# etcd, etcdctl and etcdutl. Needs root for networks of its own, and curl, jq and gawk.
cd "$(dirname "$0")/../../.." || exit
programs=${1:?"no folder with etcd's programs is named"}
shift
[ $# -gt 0 ] || set -- tests/data/forum-transcripts/[0-9]*.sh
cargo run --locked -- record --bin "$programs" -j 2 "$@"
