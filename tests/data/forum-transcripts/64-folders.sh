#!/usr/bin/env bash
# Save into a folder of its own, look for the newest, restore elsewhere, tidy up
etcdctl put a 1
mkdir -p saved/today
etcdctl snapshot save saved/today/first.db > /dev/null 2>&1
cp saved/today/first.db saved/today/second.db; touch -d 2020-01-01 saved/today/first.db
newest=$(ls -t saved/today/*.db | head -n 1); echo "$newest"
[ -s "$newest" ] && echo "it is not empty"
etcdutl snapshot restore "$newest" --data-dir restored > /dev/null 2>&1; ls restored/member
mv restored kept && rm -rf kept && ls -d kept 2> /dev/null; echo "exit $?"
find saved -name '*.db' -mtime +30 -delete; ls saved/today
