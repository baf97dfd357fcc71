mkdir 'with space'
echo 1 > 'with space/a b.txt'
echo 2 > 'with space/c.txt'
find . -name '*.txt' -print0 | sort -z | xargs -0 cat
find . -name '*.txt' -print0 | xargs -0 rm
find . -type f | wc -l
