cat > s.sh <<'EOF'
#!/bin/sh
echo "args: $@"
exit 2
EOF
sh s.sh a b; echo $?
bash s.sh | wc -l
