f() { echo $FUNC_X; }; FUNC_X=1 f; echo "[$FUNC_X]"
