mkdir -p data/a/b data/c data/d
echo x > data/a/f
touch data/c/empty
find data -type f -empty -delete
find data -type d -empty -delete
find data | sort
