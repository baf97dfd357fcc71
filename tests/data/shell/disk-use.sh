mkdir -p data/wal data/snap
head -c 9000 /dev/zero > data/wal/0.wal
head -c 100 /dev/zero > data/snap/db
du -b data/wal/0.wal data/snap/db
du -sh data/wal/0.wal | awk '{print $1}'
du -ab data | sort -n | head -2 | cut -f1
