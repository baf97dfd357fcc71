L="a b  c"
for w in $L; do echo "[$w]"; done
for w in "$L"; do echo "[$w]"; done
