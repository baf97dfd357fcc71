declare -i n=2+3; n+=4; echo $n
declare -u up=abc; echo $up; declare -l lo=ABC; echo $lo
declare -x E=1; env | grep ^E=
declare -p n up E
f() { declare v=in; declare -g g=glob; }; f; echo "[$v]" $g
