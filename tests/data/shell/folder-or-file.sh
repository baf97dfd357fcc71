mkdir d; touch f
for p in d f none; do
  if [ -d "$p" ]; then echo "$p: folder"; elif [ -f "$p" ]; then echo "$p: file"; else echo "$p: nothing"; fi
done
mkdir d 2>/dev/null || echo "was there"
mkdir -p d && echo fine
rmdir none 2>/dev/null; echo $?
