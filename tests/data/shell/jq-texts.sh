echo '"2021-01-01"' | jq -r 'split("-")|join("/"), length'; echo '{"a":"x"}' | jq 'with_entries(.value += "y")' -c; echo 'null' | jq '.a.b.c'
