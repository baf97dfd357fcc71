# shellcheck disable=SC2034,SC2309 # the script tests these constructs
empty=; blank=' '
for operator in -eq -ne -lt -le -gt -ge; do
  eval "[[ \$missing $operator 3 ]]; echo -n \$?; [[ 0 $operator \"\$empty\" ]]; echo -n \$?"
  eval "[[ \$blank $operator \$empty ]]; echo \$?"
done
[[ $(true) -lt 3 ]] && echo substitution
[[ 1+2 -eq 3 && -1 -lt $empty ]] && echo sum
[[ '1)+(2' -eq 3 ]] || echo invalid
