printf 'id,name\n1,n1\n2,n2\n' | awk -F, 'NR>1{printf "%s{\"id\":%d,\"name\":\"%s\"}", (NR>2?",":""), $1, $2} END{print ""}'
