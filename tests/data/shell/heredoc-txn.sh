cat <<EOF | grep -c ''
value("n") = "0"

put n 1

get n

EOF
