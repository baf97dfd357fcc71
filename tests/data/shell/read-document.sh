while read -r n; do [ "$n" -gt 1 ] || continue; echo $n; done <<EOF
1
2
3
EOF
