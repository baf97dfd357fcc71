# shellcheck disable=SC2016 # the script writes scripts
mkdir bin
printf '#!/bin/sh\necho "hello $1 ${COLOR-none}"\n' > bin/greet
printf '#!/bin/sh\ngreet nested\n' > bin/outer
printf '#!/bin/sh\necho own rev\n' > bin/rev
echo 'echo no' > bin/locked
chmod +x bin/greet bin/outer bin/rev
greet; echo $?
PATH=bin:$PATH greet once
PATH+=:bin
echo ab | rev
PATH=bin:$PATH
rev < /dev/null
outer
locked; echo $?
command -v greet; type -t greet; which outer
timeout 5 outer
echo piped | xargs greet
export COLOR=red SIZE=9
env -u COLOR greet a
env --unset=SIZE -uCOLOR sh -c 'echo "[$COLOR$SIZE]"'
env -u COLOR COLOR=blue greet b
COLOR=green env -u COLOR timeout 5 greet c
echo d | env -u COLOR xargs greet
env -i A=1 env
env -i
env -i greet; echo $?
env -u; echo $?
greet last
