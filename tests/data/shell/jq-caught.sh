jq -nc '[.a, (try error("x") catch .), (try (1 | keys) catch .), ([1] | .a)?, "end"]'
jq -n '"abc" | tonumber'; echo $?
echo '{"a":null}' | jq -e .a; echo $?
