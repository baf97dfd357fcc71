printf '1\n2\n3\n' > a; printf '4\n5\n' > b
awk 'FNR==2{nextfile} {print FILENAME, $0}' a b
awk 'NR==FNR{s[$1]=1; next} !($1 in s)' a b
