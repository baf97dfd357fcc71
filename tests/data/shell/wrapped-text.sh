echo 'the quick brown fox jumps over the lazy dog' | fold -s -w 15
echo 123456789 | fold -w3
