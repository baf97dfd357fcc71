date -u -d '2024-01-01 00:00:00' +%s
date -u -d 2024-02-29T10:20:30Z +%s
date -u -d '2023-12-31 10:20' '+%F %T'
date -u -d 2023-02-29; echo $?
date -u -d 10:20 +%T
