{
  set -x
  echo a 'b c' "" "it's"
  x=1 y='2 3'
  [[ $x == 1 && -n $y ]]
  f() { echo "$1"; }
  f $x
  set +x
} 2>&1
set -x; echo unseen; set +x
