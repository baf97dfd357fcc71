mkdir d; echo hi > d/f; touch -d '2020-02-03 04:05' d/f
ls -l d | awk '{print $1, $5, $6, $7, $8, $9}'
ls -l --time-style=long-iso d/f | awk '{print $6, $7}'
ls -lh d/f | awk '{print $5}'
