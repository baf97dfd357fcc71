printf '1\n2\n3\n' | awk '{s+=$1} END {print s}'
printf '1\n2\n4\n' | awk '{s+=$1; n++} END {print s/n, NR}'
awk 'BEGIN {print 1+2*3, 7/2, 2^3, 10%3}'
awk 'BEGIN {for (i=0;i<3;i++) print i}'
printf 'a\nb\na\n' | awk '{c[$1]++} END {for (k in c) print k, c[k]}' | sort
