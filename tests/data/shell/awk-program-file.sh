cat > p.awk <<'EOF'
# counts
BEGIN { n = 0 }
/a/ { n++ }
END { print n }
EOF
printf 'a\nb\nab\n' | awk -f p.awk
