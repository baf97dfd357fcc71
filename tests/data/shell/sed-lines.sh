printf '1\n2\n3\n4\n' > f
sed -n 2p f
sed -n '2,3p' f
sed 1d f
sed '$d' f
sed -n '/3/p' f
sed '/2/,/3/d' f
sed -e 's/1/one/' -e 's/2/two/' f
sed 2q f
