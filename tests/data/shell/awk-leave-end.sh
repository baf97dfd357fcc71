printf '1\n2\n' | awk '{exit 3} END{print "end", NR}'; echo $?
awk 'BEGIN{exit} END{exit 4}'; echo $?
