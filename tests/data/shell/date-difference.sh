a=$(date -u -d 2024-01-01 +%s); b=$(date -u -d 2024-03-01 +%s); echo $(( (b - a) / 86400 )) days
