mkdir -p backup
touch -d '2024-01-01' backup/a.db backup/b.db
touch -d '2024-02-01' mark
touch -d '2024-03-01' backup/c.db
find backup -type f ! -newer mark -delete
ls backup
