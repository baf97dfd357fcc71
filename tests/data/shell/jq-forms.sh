echo '["a b","it s",1,null]' | jq -r '@csv, @tsv, @sh, @json, @html, @uri, @text'
jq -nr '"x y/é" | @uri "?q=\(.)", (@base64 | ., @base64d)'
