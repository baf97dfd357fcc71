X=$(cat <<EOF
in $((2+3))
EOF
)
echo "$X"
