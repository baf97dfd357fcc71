# What set -x shows of loops, branches, sums and what runs within others.
exec 2>&1
set -x
for   i in 1  "2 b" {3..4}; do :; done
for ((i = 0; i<1;  i++ )); do :; done
((  i+1 ))
x=a
case  $x  in a) echo yes;; esac
f() { for a; do echo $a; done; }
f 1
while ((i<3)); do i=$((i+1)); done
for i in $(echo 1 2); do :; done
eval 'eval "echo c"'
x=$(echo $(echo 1))
(echo sub)
set +x
