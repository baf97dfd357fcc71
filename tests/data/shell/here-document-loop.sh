for i in 1 2; do
cat <<EOF
line $i
EOF
done
cat <<EOF | tr a-z A-Z
shout
EOF
