echo "a:b:c" | cut -d: -f2
echo "a:b:c" | cut -d: -f1,3
echo "a b c d" | cut -d' ' -f2-
echo "abcdef" | cut -c2-4
echo "none" | cut -d: -f2
echo "a:b" | cut -d: -f-1
