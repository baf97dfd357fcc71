echo '[{"k":"x","v":1},{"k":"y","v":2}]' | jq -r '.[] | [.k,(.v|tostring)] | join("=")' ; echo '{"x":1}' | jq '.y = 2 | .x += 5 | del(.y)' -c
