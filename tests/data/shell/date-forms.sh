date -d @0 -u +%Y-%m-%dT%H:%M:%SZ
date -u -d @1700000000 '+%F %T %a %b %j'
date +%s | wc -c
[ $(date +%s) -gt 1000000000 ] && echo now
