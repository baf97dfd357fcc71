printf 'a\nb\n' > f; echo X > x; sed '1r x' f; sed -n '/b/w out' f; cat out; sed 's/a/A/w out' f; cat out; printf 's/a/1/\n# c\n/b/d\n' > s.sed; sed -f s.sed f
