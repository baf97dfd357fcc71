set -- "a b" c
for x; do echo "<$x>"; done
for x in "$@"; do echo "$x"; done
echo "$#" "${@}" "${*}"
args=("$@" d); echo ${#args[@]}
