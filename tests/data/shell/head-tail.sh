seq 20 | head -3
seq 20 | tail -2
seq 20 | head -n 5 | tail -n 1
seq 5 | tail -n +4
echo abcdef | head -c 3; echo
seq 5 | head -n -3
