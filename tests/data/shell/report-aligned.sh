printf '%-10s|%5s|\n' name size
printf '%-10s|%5d|\n' wal 64 snap 128
printf '%s\n' one 'two words' "it's"
printf '%03d %x %.2f\n' 7 255 3.14159
