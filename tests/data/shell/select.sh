select f in one two quit; do echo "$REPLY $f"; [ "$f" = quit ] && break; done 2> /dev/null <<'E'
1
9
3
E
