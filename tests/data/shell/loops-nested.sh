for a in 1 2 3; do
  for b in x y; do
    [ $a = 2 ] && continue 2
    [ $a = 3 ] && break 2
    echo $a$b
  done
done
echo end
