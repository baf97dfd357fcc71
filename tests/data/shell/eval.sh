C='echo "a  b"'
eval $C
eval "X=5; echo \$X"
