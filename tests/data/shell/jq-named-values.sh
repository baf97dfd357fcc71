echo '{"a":1}' > f; printf 'x\ny' > t
jq -nc --arg k v --argjson n '{"x":1}' --slurpfile s f --rawfile r t '[$k, $n, $s, $r]'
jq -nc --args '$ARGS.positional' a b
jq -nc --arg a b '$ARGS.named'
