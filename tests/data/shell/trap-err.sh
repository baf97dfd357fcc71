trap 'echo failed' ERR
false
true
if false; then :; fi
false || true
echo after
trap - ERR; false; echo quiet
