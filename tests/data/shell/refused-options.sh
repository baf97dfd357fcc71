unset -q x; echo $?
export -q x; echo $?
type -q x; echo $?
pwd -q; echo $?
read -q x; echo $?
declare -q x; echo $?
alias -q; echo $?
command -q x; echo $?
type -t echo if ls nosuch; echo $?
declare '+b c'; echo $?
