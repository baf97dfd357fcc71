X=1
(X=2; echo $X)
echo $X
(exit 4); echo $?
(echo a; echo b) | wc -l
