for v in a1 b foo.txt '*' ""; do
  case $v in
    a*) echo "starts a" ;;
    b|c) echo "b or c" ;;
    *.txt) echo text;;
    "*") echo star ;;
    "") echo empty ;;
    *) echo other
  esac
done
