n=0
until [ $n -ge 3 ] && echo ready; do n=$((n+1)); sleep 0.01; done
echo $n
