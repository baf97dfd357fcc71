echo '{"a":[{"n":"x","s":3},{"n":"y","s":1}]}' | jq -r '.a|sort_by(.s)|.[].n, (map(.s)|add/length), (.[0]|"\(.n): \(.s)")'
