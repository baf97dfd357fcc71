path=/opt/scripts/backup.sh
name=$(basename "$path")
echo "$name ${name%.sh} $(basename "$path" .sh) $(dirname "$path")"
for f in logs/app.log logs/web.log.1; do
  echo "$(dirname "$f")/$(basename "$f" .log)"
done
