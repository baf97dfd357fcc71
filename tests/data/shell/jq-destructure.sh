echo '[[1,{"b":2}],[3,{"b":4}]]' | jq -c '.[] as [$a, {b: $c}] | $a + $c'
echo '{"a":1,"b":[2,3]}' | jq -c '. as {a: $x, b: [$y]} | [$x, $y]'
echo '[[1,2],[3,4]]' | jq 'reduce .[] as [$a, $b] (0; . + $a * $b)'
