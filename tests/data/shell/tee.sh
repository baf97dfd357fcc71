echo a | tee f; cat f
echo b | tee -a f > /dev/null; cat f
