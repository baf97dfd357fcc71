ls /nothing 2>/dev/null; echo $?
{ echo out; echo err >&2; } 2>&1 | sort
{ echo out; echo err >&2; } > o 2> e; cat e o
{ echo both; echo too >&2; } &> b; cat b
{ echo gone; } > /dev/null 2>&1
