printf '1\n2\n10\n' > n
sort -c n 2>/dev/null || echo "not by letters"
sort -nc n && echo "by numbers"
sort -o n -r n; cat n
