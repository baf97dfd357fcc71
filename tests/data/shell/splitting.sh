A="x y"; set -- $A; echo $#
set -- "$A"; echo $#
set -- $A$A; echo $#
set -- $EMPTY; echo $#
set -- "$EMPTY"; echo $#
IFS=,; B="a,b,,c"; set -- $B; echo $#
