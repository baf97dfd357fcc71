true && echo a || echo b
false && echo a || echo b
false; echo $?
true; echo $?
! true; echo $?
{ false; true; } && echo group
