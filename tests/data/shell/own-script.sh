cat > run.sh <<'EOF'
#!/bin/bash
echo "$0 got $# words: $*"
exit 5
EOF
./run.sh a 2> /dev/null; echo $?
chmod +x run.sh; ./run.sh a "b c"; echo $?
bash run.sh x; sh ./run.sh
