yes | head -3
yes no | head -2 | sort | uniq -c | awk '{print $1, $2}'
