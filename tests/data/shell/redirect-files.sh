echo one > f; echo two >> f; cat f
cat < f | wc -l
{ echo a; echo b; } > g; cat g
echo x > f; cat f
