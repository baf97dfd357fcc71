t=$(mktemp); trap 'rm -f "$t"; echo cleaned' EXIT
echo data > "$t"; cat "$t"
exit 3
