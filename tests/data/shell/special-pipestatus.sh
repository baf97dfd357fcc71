# shellcheck disable=SC2005,SC2016,SC2034,SC2078,SC2116,SC2128,SC2145 # the script tests these constructs
true | false | (exit 3); echo "${PIPESTATUS[@]} / ${#PIPESTATUS[@]}"
false | true
echo "$PIPESTATUS ${PIPESTATUS[1]} ${PIPESTATUS[-1]} ${!PIPESTATUS[@]} ${PIPESTATUS[@]:1} ${PIPESTATUS[2]-none}"
echo "${PIPESTATUS[@]}"
! false; echo "${PIPESTATUS[@]}"
false | true; x=1; echo "${PIPESTATUS[@]}"
false | true; saved=("${PIPESTATUS[@]}"); echo "${saved[@]}"
true | false; if [[ ${PIPESTATUS[0]} -ne 0 || ${PIPESTATUS[1]} -ne 0 ]]; then echo failed; fi
false | true; ((PIPESTATUS[0] == 1 && PIPESTATUS[1] == 0)) && echo sum
false | true; [[ ! a ]]; echo "${PIPESTATUS[@]}"
{ false | true; }; echo "${PIPESTATUS[@]}"
(false | true); echo "${PIPESTATUS[@]}"
if false | true; then echo "${PIPESTATUS[@]}"; fi
f() { false | true; return "${PIPESTATUS[0]}"; }; f; echo "${PIPESTATUS[@]}"
false | true; sleep 0 & echo "${PIPESTATUS[@]}"
false | true; echo "$(echo "${PIPESTATUS[@]}")"
out=$(false | true; exit "${PIPESTATUS[0]}"); echo "$? ${PIPESTATUS[@]}"
false | while read -r line; do :; done; declare -p PIPESTATUS
nosuch | cat; echo "${PIPESTATUS[*]}"
timeout 5 bash -c 'false | true; echo "${PIPESTATUS[*]}"'
trap 'echo "trap ${PIPESTATUS[@]}"' ERR
true | false; echo "${PIPESTATUS[@]}"
set -u; false | true; echo "${PIPESTATUS[0]}"
