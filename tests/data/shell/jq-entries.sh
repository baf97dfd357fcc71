echo '{"a":1,"b":2}' | jq -c 'to_entries, with_entries(.value += 1), with_entries(select(.value > 1)), (to_entries | map("\(.key)=\(.value)") | join(","))'
echo '[{"name":"a","value":1},{"key":"b","value":null}]' | jq -c from_entries
