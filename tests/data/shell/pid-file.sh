pid=run/etcd.pid
mkdir -p "$(dirname "$pid")"
echo 4242 > "$pid"
if [ -s "$pid" ]; then
  echo "running as $(cat "$pid")"
fi
rm -f "$pid"
test -e "$pid" || echo stopped
rmdir run
