printf '1\n2\n3\n4\n' > f
awk 'NR==2{getline; print "then", $0}' f
awk 'BEGIN{while ((getline l < "f") > 0) s += l; print s}'
awk 'BEGIN{while ((getline l) > 0) n++; print n}' f
awk 'BEGIN{"echo a b" | getline v; print v}'
