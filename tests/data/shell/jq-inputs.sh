printf '1 2 3 4' > n; jq -c '[., input]' n; jq -n '[inputs] | add' n; jq -n 'reduce inputs as $i (0; . + $i)' n; jq -n 'input' n
