mkdir backup
for i in 1 2 3 4 5; do touch -d "2024-01-0$i" backup/snap-$i; done
keep=2
count=$(ls -1 backup | wc -l)
if [ "$count" -gt "$keep" ]; then
  ls -1t backup | tail -n $((count - keep)) | while read -r old; do
    rm -v "backup/$old"
  done
fi
ls backup
