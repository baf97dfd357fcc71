echo '{"a":[1,{"b":2}]}' | jq -c tostream
echo '{"a":[1,{"b":2}]}' | jq -c 'fromstream(tostream)'
echo '{"a":[1,{"b":2}]}' | jq -c '[paths], [leaf_paths]'
echo '{"a":[1,2]}' | jq -c --stream .
