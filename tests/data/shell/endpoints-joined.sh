printf '10.0.0.1\n10.0.0.2\n10.0.0.3\n' > hosts
endpoints=$(sed 's/$/:2379/' hosts | paste -sd, -)
echo "$endpoints"
seq 3 | sed 's/^/infra/' > names
paste -d= names hosts | paste -sd,
