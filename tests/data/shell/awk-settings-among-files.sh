printf 'a b\n' > f
awk '{print x, $1}' x=1 f x=2 f
awk '{$1=$1; print}' OFS=- f
awk 'END{print x}' f x=5
