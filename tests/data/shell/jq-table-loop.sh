echo '[{"k":"a","v":1},{"k":"b","v":2}]' | jq -r '.[] | "\(.k) \(.v)"' | while read -r k v; do echo "$k:$v"; done
