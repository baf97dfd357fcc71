seq 3
seq 2 4
seq 1 2 6
seq 3 -1 1
seq -s, 1 4
seq -w 8 10
seq 0.5 0.5 2
