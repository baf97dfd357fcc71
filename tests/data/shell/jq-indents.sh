echo '{"a":[1]}' | jq --tab .; echo '{"a":[1]}' | jq --indent 1 .; echo '{"a":[1]}' | jq --indent 0 .
