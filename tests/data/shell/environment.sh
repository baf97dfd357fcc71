A=1; sh -c 'echo "[$A]"'
export A; sh -c 'echo "[$A]"'
A=2 sh -c 'echo "[$A]"'; echo $A
env B=3 sh -c 'echo $B'
unset A; echo "[$A]"
