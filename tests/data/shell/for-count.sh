for ((i=0; i<3; i++)); do echo $i; done
for ((i=10; i>0; i-=4)); do printf '%s ' $i; done; echo
