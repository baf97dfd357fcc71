LIST="a,b,c"
IFS=','
for i in $LIST; do echo $i; done
