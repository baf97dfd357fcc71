printf '1.5G a\n200M b\n900K c\n' | sort -h
printf '1.5G a\n200M b\n900K c\n' | sort -rh | head -1
