test -f /nope -o 1 = 1 && echo or; test ! -d x && echo nd; [ "a" \< "b" ] && echo lt; [ 5 -ge 5 -a 1 -ne 2 ] && echo and
