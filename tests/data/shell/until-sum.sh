i=0; until ((i==3)); do ((i++)); [ $i == 2 ] && continue; echo $i; done
