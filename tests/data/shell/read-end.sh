printf 'x' | { read a; echo "$? $a"; }
read a < /dev/null; echo "$? [$a]"
