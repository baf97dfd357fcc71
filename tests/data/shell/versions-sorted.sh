printf 'v3.5.9\nv3.5.10\nv3.4.27\n' | sort -V
printf 'v3.5.9\nv3.5.10\nv3.4.27\n' | sort -V | tail -1
needed=3.5.0; have=3.4.27
if [ "$(printf '%s\n%s\n' "$needed" "$have" | sort -V | head -n1)" = "$needed" ]; then echo ok; else echo "too old"; fi
