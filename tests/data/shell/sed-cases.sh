echo 'hello world' | sed 's/.*/\U&/'; echo 'hello world' | sed -E 's/(\w+) (\w+)/\u\1 \U\2\E!/'; echo HELLO | sed 's/.*/\L\u&/'
