printf 'hello' > f
size=$(stat -c %s f)
echo "size $size"
stat -c '%F' f .
stat --printf='%n has %s bytes\n' f
