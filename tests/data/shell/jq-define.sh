jq -nc 'def double: . * 2; [1, 2] | map(double)'
jq -nc 'def add($a; $b): $a + $b; add(1; 2), add(1, 2; 10)'
jq -nc 'def twice(f): f | f; 3 | twice(. * .)'
jq -nc 'def fac: if . < 2 then 1 else . * (. - 1 | fac) end; [range(1; 6) | fac]'
