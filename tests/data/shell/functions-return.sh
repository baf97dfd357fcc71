f() { return 3; }
f; echo $?
g() { local X=in; echo $X; }
X=out; g; echo $X
h() { if [ $1 -gt 0 ]; then echo $1; h $(($1-1)); fi; }
h 3
