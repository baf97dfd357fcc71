[ "a" = "a" ] && echo eq
[ "a" != "b" ] && echo ne
[ -z "" ] && echo empty
[ -n "x" ] && echo full
test 3 -gt 2 && echo greater
[ 1 -eq 2 ] || echo no
[ -f nothing ] || echo nofile
