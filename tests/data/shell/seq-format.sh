seq -f 'key%03g' 1 3
seq -f '%.2f' 1 0.5 2
seq -s, -f 'a%%b%g' 1 2
seq -f none 1 2; echo $?
seq -f %d 1 2; echo $?
seq -f %g%g 1 2; echo $?
seq -f %g -1 1
seq -w -f %g 1 2; echo $?
