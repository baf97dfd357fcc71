J='{"header":{"revision":4},"kvs":[{"key":"YQ==","value":"MQ==","version":3},{"key":"Yg=="}],"count":2}'
echo "$J" | jq .header.revision
echo "$J" | jq '.kvs[0].version'
echo "$J" | jq -r '.kvs[0].value'
echo "$J" | jq '.kvs[].key'
echo "$J" | jq '.nothing, .kvs[9]'
echo "$J" | jq '.header.revision, .kvs[0].version'
