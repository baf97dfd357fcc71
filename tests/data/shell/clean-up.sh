cleanup() { rm -rf work.tmp; echo cleaned; }
mkdir work.tmp; echo x > work.tmp/f
if ! grep -q y work.tmp/f; then cleanup; fi
ls | wc -l
