f=(a.db b.db c.txt)
echo "${f[@]%.db}" "${f[@]/#/old-}" "${f[@]/b/B}" "${f[@]^}" "${f[@]^^}"
printf '%s,' "${f[@]/%/:2379}"; echo
