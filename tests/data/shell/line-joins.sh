echo one \
  two
echo a &&
  echo b |
  cat
