cat <<< "a  b"
X="p q"; cat <<< $X
read a b <<< "1 2"; echo $b
