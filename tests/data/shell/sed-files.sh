printf 'a\nb\n' > f; sed -i '1i top' f; sed -i '$a end' f; cat f; sed '/b/c changed' f; sed -n '/top/,/b/p' f; sed '2!d' f
