c=0; for i in $(seq 100); do c=$((c+i)); done; echo $c
