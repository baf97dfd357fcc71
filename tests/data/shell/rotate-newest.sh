mkdir -p backup
for day in 01 02 03 04 05 06; do
  echo "day $day" > backup/etcd-$day.db
  touch -d "2024-03-$day 02:00" backup/etcd-$day.db
done
ls -t backup/*.db | tail -n +4 | xargs rm
ls backup
