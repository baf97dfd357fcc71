N=you
cat <<EOF
hello $N
$(echo sub) \$N $((1+1))
EOF
cat <<'EOF'
hello $N
EOF
