((echo a); (echo b))
x=$((echo c); (echo d)); echo $x
