for i in 1 2 3; do echo $i; done > f
wc -l < f
while read x; do echo "got $x"; done < f
