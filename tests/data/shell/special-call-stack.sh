# shellcheck disable=SC1091,SC2128 # the script tests these constructs
cat > lib.sh <<'END'
show() { echo "[${BASH_SOURCE[*]}] [${FUNCNAME[*]}] [${BASH_LINENO[*]}] $LINENO"; }
echo "[${BASH_SOURCE[*]}] [${FUNCNAME[*]}] [${BASH_LINENO[*]}]"
[[ "${BASH_SOURCE[0]}" == "$0" ]] && echo run || echo sourced
END
cat > main.sh <<'END'
set -u
echo "$BASH_SOURCE ${FUNCNAME-unset} $((LINENO)) ${LINENO:-none}"
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
outer() { show; (show); eval show; echo "${FUNCNAME[0]} ${FUNCNAME[1]}"; }
outer
trap 'echo "line $LINENO: $BASH_COMMAND"' ERR
x=1
test "$x" = {2,3}
true | false
[[ $x = 2 ]]
trap 'echo "left at $BASH_COMMAND"' EXIT
exit 0
END
bash lib.sh
bash main.sh
chmod +x main.sh; ./main.sh | head -1
echo "${#BASH_SOURCE[@]} ${FUNCNAME-unset}"
. ./lib.sh
f() {
  echo "$FUNCNAME $BASH_SOURCE $LINENO"; show
}
f
bash -c 'f() { echo "$BASH_SOURCE"; }; f; echo "$BASH_EXECUTION_STRING"'
