jq -nc '[range(5)], [range(2; 5)], [range(0; 10; 3)], [range(5; 0; -2)]'
