echo '[{"a":1,"b":2},{"a":1,"b":3}]' | jq -c 'group_by(.a)|map({a:.[0].a,n:length}), (map(select(.b>2))|length), any(.[]; .b==3)' 2>/dev/null; echo x
