cat > hello.sh <<'END'
#!/bin/bash
echo "hello $1"
END
[ -x hello.sh ] || echo "not yet"
chmod +x hello.sh
[ -x hello.sh ] && bash hello.sh there
ls -l hello.sh | cut -c1-10
