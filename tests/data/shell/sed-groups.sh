sed -n 's/.*id=\([0-9]*\).*/\1/p' <<< "x id=42 y"; echo "a,b;c" | sed 's/[,;]/ /g'; echo aaa | sed 's/a/b/2'; echo "x" | sed 's/x/a\nb/'
