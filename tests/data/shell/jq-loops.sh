jq -nc '[limit(3; range(10))], first(range(5; 9)), (1 | until(. > 50; . * 3)), [1 | while(. < 20; . * 2)]'
jq -nc '[label $out | range(10) | if . > 3 then break $out else . end]'
jq -nc '[foreach range(1; 5) as $i (0; . + $i; [$i, .])]'
