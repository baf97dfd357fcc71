greet() { echo "hello $1 ($#)"; }
greet you
greet "a b" c
function twice { greet $1; greet $1; }
twice x
