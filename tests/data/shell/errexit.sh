set -e
false || echo handled
if false; then :; fi
false && true
echo still
false
echo never
