printf 'id1 n1\nid2 n2\n' > names; printf 'id2 leader\nid1 follower\n' > roles
awk 'NR==FNR{n[$1]=$2; next} {print n[$1], $2}' names roles
