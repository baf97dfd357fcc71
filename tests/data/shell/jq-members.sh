m='{"members":[{"ID":1,"name":"n1","clientURLs":["http://a:2379"]},{"ID":2,"name":"n2","isLearner":true,"clientURLs":["http://b:2379","http://c:2379"]}]}'
echo "$m" | jq -r '.members[] | [.name, (.isLearner // false), (.clientURLs | join("|"))] | @tsv'
echo "$m" | jq -r '[.members[].clientURLs[]] | join(",")'
echo "$m" | jq -r '.members[] | select(.isLearner | not) | .name'
