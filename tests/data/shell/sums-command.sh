x=1
((x++)); echo $? $x
((x-2)); echo $?
if ((x > 1)); then echo big; fi
let y=x+3; echo $y
