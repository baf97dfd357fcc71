for i in 1 2
do
  echo $i

  # a comment
  echo again
done
