echo -n hello | base64
echo aGVsbG8= | base64 -d; echo
echo aGVsbG8K | base64 --decode
head -c 100 /dev/zero | base64
head -c 100 /dev/zero | base64 -w0; echo
printf 'a' | base64
