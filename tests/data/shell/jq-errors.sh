echo '{' | jq . 2>/dev/null; echo $?
echo '{"a":1}' | jq '.a.b' 2>/dev/null; echo $?
echo '1' | jq '.[' 2>/dev/null; echo $?
