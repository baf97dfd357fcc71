echo '{"b":1,"a":[1,{"c":null}],"e":[],"f":{}}' | jq .
echo '{"b":1,"a":[1,2]}' | jq -c .
echo '{"b":1,"a":2}' | jq -S -c .
echo '[1,2.5,"x\u00e9\n"]' | jq -c '.[]'
