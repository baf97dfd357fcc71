jq -n '1+1'
jq -n --arg x y '$x'
echo '{"a":false}' | jq -e .a; echo $?
printf '{"a":1}\n{"a":2}\n' | jq .a
printf '1\n2\n' | jq -s -c .
echo '"x"' > f; jq -r . f
