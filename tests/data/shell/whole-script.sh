#!/bin/bash
set -euo pipefail
# deploy
readonly NAME="svc"
function log() { echo "[$(echo now)] $*"; }
log "start" "$NAME"
for i in $(seq 1 3); do
    if [[ "$i" -eq 2 ]]; then
        log "skip $i"
        continue
    fi
    log "i=$i"
done
count=$(printf 'a\nb\n' | wc -l)
log "count=${count}"
