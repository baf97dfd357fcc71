echo '[1,[2,[3]],{"a":null}]' | jq -c 'flatten, map(type), (.[2]|to_entries), .[1:], .[-1:]'
