echo "a b c d e" | cut -d' ' -f2,4-; printf 'a\tb\n' | cut -f2; echo a,b,c | cut -d, -f2 --complement; echo "a b" | cut -d' ' -f3
