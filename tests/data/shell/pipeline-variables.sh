X=0
echo a | while read l; do X=1; done
echo $X
