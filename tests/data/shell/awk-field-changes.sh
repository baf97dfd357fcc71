echo 'a b c d' | awk '{$2=""; print; print NF; NF=2; print; $5="e"; print NF, $0}'
echo 'a:b:c' | awk 'BEGIN{FS=OFS=":"} {$2="X"} 1'
