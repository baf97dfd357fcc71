mkdir -p data/member/snap data/member/wal
touch data/member/snap/db
mv data data.old
mkdir data
cp -r data.old/member data/
find data -type f
rm -rf data.old
ls
