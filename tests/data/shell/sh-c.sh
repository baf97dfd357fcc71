sh -c 'echo "$0 $1"' zero one
bash -c 'for i in 1 2; do echo $i; done; exit 3'; echo $?
X=1 sh -c 'echo $X'
echo 'echo from script $1' > s.sh; sh s.sh arg
