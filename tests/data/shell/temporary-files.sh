tmp=$(mktemp)
echo data > "$tmp"
[ -f "$tmp" ] && cat "$tmp"
rm -f "$tmp"
dir=$(mktemp -d)
touch "$dir/x"; ls "$dir"; rm -rf "$dir"
[ -d "$dir" ] || echo removed
mktemp -u | grep -c '^/tmp/tmp\.'
