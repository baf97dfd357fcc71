hosts=(n1 n2 n3)
IFS=,; echo "${hosts[*]}"; unset IFS
joined=$(IFS=:; echo "${hosts[*]}"); echo $joined
printf -v all '%s,' "${hosts[@]}"; echo "${all%,}"
