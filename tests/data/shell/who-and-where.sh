[ "$(whoami)" = "$(id -un)" ] && echo me
uname -s
[ "$(nproc)" -ge 1 ] && echo works
