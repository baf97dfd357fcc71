# shellcheck disable=SC2016 # the script writes a script
greet() { echo function; }
seq() { command seq 2; }
seq; /usr/bin/seq 1; env seq 1
for launcher in env 'timeout 5' nice xargs command; do $launcher greet < /dev/null; echo "$launcher $?"; done
env cd /; echo "builtin $?"
command -v greet cd echo bash xargs nosuch; echo "command $?"
type -t greet cd timeout; type -p cd sed; type -P echo; which sed greet; echo "which $?"
mkdir d; cd d || exit
echo 'basename "$(pwd)"' > s.sh
command -v ./nosuch || echo absent
for launcher in '' env 'timeout 5' xargs; do $launcher ./s.sh < /dev/null; echo "$launcher $?"; done
chmod +x s.sh
command -v ./s.sh
for launcher in '' env 'timeout 5' xargs; do $launcher ./s.sh < /dev/null; done
set -u
trap 'echo bye' EXIT
echo a | xargs echo
