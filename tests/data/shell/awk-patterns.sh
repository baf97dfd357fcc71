printf 'x 1\ny 2\nx 3\n' > f
awk '/x/' f
awk '/x/ {print $2}' f
awk '$1 == "y" {print $2}' f
awk '$2 > 1' f
awk 'NR==2' f
awk 'NR>1 {print NR": "$0}' f
awk '!/x/' f
awk '$1 ~ /^x/ && $2 < 3 {print}' f
