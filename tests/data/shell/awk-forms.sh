awk 'BEGIN { printf "%d %s %5.2f|%-4s|%x %c\n", 3.9, "s", 3.14159, "ab", 255, "z" }'; echo | awk '{print NF, length($0)}'
