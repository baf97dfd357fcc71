for d in a b; do
  (
    echo in $d
    [ $d = b ] && exit 3
    echo out $d
  ) || echo "code $?"
done
