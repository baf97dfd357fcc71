echo '{"b":1,"a":{"d":"x","c":[3,4]}}' | jq -c 'walk(if type == "number" then . + 1 else . end)'
echo '{"b":1,"a":{"d":"x","c":[3,4]}}' | jq -S -c .
