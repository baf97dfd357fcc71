# shellcheck disable=SC2030,SC2031,SC2043,SC2046,SC2086,SC2116,SC2164,SC2234 # the script tests these constructs
[ "$BASHPID" = $$ ] && ( [ "$BASHPID" != $$ ] ) && echo pids
{ echo "$BASHPID" > pid; } & wait; [ "$(cat pid)" = $! ] && echo job
bash -c 'echo $$ > pid' & wait; [ "$(cat pid)" = $! ] && echo script
[ "$(bash -c 'echo $PPID; true'; true)" != $$ ] && echo parent
echo $BASH_SUBSHELL $(echo $BASH_SUBSHELL); (echo $BASH_SUBSHELL; (echo $BASH_SUBSHELL))
echo $BASH_SUBSHELL | cat; { echo $BASH_SUBSHELL; } | cat
echo $(($(date +%s) - EPOCHSECONDS < 2)) ${#EPOCHSECONDS} ${#EPOCHREALTIME}
echo $SECONDS; sleep 1; bash -c 'echo $SECONDS'
[ $SRANDOM != $SRANDOM ] && [ "${SRANDOM:0}" != "${SRANDOM:0}" ] && echo random
mkdir -p a/b && cd "$_" && basename "$PWD"; bash -c 'basename "$PWD"'; cd ../..
for _ in 1; do true last; done; echo "$_"
old=$IFS; IFS=,; IFS=$old; words="a b"; printf '<%s>' $words; echo ${#IFS}
(unset IFS HOME; echo "${IFS-unset} ${HOME-unset}")
echo "${BASH_VERSINFO[0]}.${BASH_VERSINFO[1]} $HOSTTYPE $MACHTYPE $OPTERR [$PS4] $BASH_ARGV0"
((BASH_VERSINFO[0] >= 4)) && [[ -v GROUPS ]] && echo modern
echo $(($(bash -c 'echo $SHLVL; true'; true) - SHLVL))
(set -o pipefail; echo "$SHELLOPTS")
pushd a >/dev/null; echo "${#DIRSTACK[@]} ${DIRSTACK[0]##*/}"; popd >/dev/null
alias greet='echo hi'; echo "${BASH_ALIASES[greet]}"
(UID=5; echo assigned) || echo readonly
export UID; [ "$(printenv UID)" = "$UID" ] && echo exported
