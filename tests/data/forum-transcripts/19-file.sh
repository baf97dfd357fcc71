#!/usr/bin/env bash
# 19. A file there and back
head -c 500 /dev/urandom > a.gif
REV=$(etcdctl put pic -w json < a.gif | jq .header.revision)
etcdctl get pic --rev=$REV --print-value-only > b.gif
wc -c < a.gif
wc -c < b.gif
