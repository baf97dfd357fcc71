echo '{"a":1}{"a":2}' | jq -c '.a' ; echo '[]' | jq '.[0]'; echo '{"k":"v w"}' | jq -r '@sh "x \(.k)"'; jq -n '{a:1,"b c":2,(("x","y")):3}' -c
