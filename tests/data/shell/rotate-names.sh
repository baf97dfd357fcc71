mkdir -p /tmp/rotate.$$ && dir=/tmp/rotate.$$
touch "$dir/app.log" "$dir/app.log.1" "$dir/app.log.2"
echo now > "$dir/app.log"
[ -f "$dir/app.log.2" ] && rm "$dir/app.log.2"
for i in 1; do mv "$dir/app.log.$i" "$dir/app.log.$((i + 1))"; done
mv "$dir/app.log" "$dir/app.log.1"
: > "$dir/app.log"
wc -c "$dir"/* | awk '{print $1}'
rm -r "$dir"
[ -e "$dir" ] || echo gone
