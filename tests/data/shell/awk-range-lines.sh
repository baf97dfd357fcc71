printf 'a\nBEGIN\nx\ny\nEND\nb\n' | awk '/BEGIN/,/END/'
printf '1\n2\n3\n4\n' | awk 'NR==2,NR==3{print "r" $0}'
