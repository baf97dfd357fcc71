printf 'a b\nc d\n' | awk 'END{print NR, $0}'; printf '1\n2\n3\n' | awk '$1>1 && $1<3; /3/{print "three"}'
