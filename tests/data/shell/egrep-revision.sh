echo '[{"Status":{"header":{"revision":42}}}]' | egrep -o '"revision":[0-9]*' | egrep -o '[0-9].*'
echo 'a+b' | fgrep -c 'a+b'
