date -u -d @0 -I; date -u -d @0 -Iseconds; date -u -d @0 -R; date -u -d @0 --rfc-3339=seconds; date -u -d @0; date -d nonsense; echo $?
