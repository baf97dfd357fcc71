f() { echo "$#:$1"; return 2; }; f "x y" || echo "r$?"
