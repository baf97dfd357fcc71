A="hello world"
[[ $A == hello* ]] && echo glob
[[ $A == "hello*" ]] || echo literal
[[ -n $A && ( 1 -lt 2 || x = y ) ]] && echo both
[[ $A =~ ^h.*d$ ]] && echo regex
[[ ! -z $UNSET ]] || echo unset
[[ b > a ]] && echo after
