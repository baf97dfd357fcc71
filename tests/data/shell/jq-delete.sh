echo '{"a":[1,2,3],"b":{"c":1,"d":2}}' | jq -c 'del(.a[0]), del(.a[0,2]), del(.b.c, .a), del(.a[] | select(. > 1)), delpaths([["a"],["b","c"]])'
