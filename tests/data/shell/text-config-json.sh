printf 'name=n1\nport=2379\n' | awk -F= '{printf "%s\"%s\":\"%s\"", (NR>1?",":"{"), $1, $2} END{print "}"}' | jq -c '.port |= tonumber'
