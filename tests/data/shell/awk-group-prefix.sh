printf '/app/a 1\n/app/b 2\n/db/x 5\n' > keys
awk -F/ '{n[$2]++} END{for (p in n) printf "%s=%d\n", p, n[p] | "sort"}' keys
awk '{split($1,p,"/"); s[p[2]]+=$2} END{print s["app"], s["db"]}' keys
