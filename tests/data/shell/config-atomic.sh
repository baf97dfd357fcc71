target=settings.json
tmp=$(mktemp ./settings.XXXXXX)
echo '{"level": "debug"}' > "$tmp"
chmod 644 "$tmp"
mv -f "$tmp" "$target"
cat "$target"; ls | wc -l; stat -c %a "$target"
