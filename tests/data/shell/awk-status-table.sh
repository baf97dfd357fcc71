printf 'n1 3.5.17 1.2MB true 7 1042\nn2 3.5.17 1.2MB false 7 1042\nn3 3.5.16 1.3MB false 7 1039\n' > status
awk '{printf "%-4s %-8s %6.1f %s\n", $1, $2, $3, ($4=="true") ? "leader" : "follower"}' status
awk '$4=="true"{print $1}' status
awk '{v[$2]++} END{for (k in v) print k, v[k] | "sort"}' status
