H=$(date -u -d @3600 +%H); echo $H
