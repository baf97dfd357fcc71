n=(3 1 2)
i=1
echo $((n[0] + n[i] * 2)) ${n[i+1]} ${n[$i]}
((n[i]++)); n[i]+=5; echo ${n[1]}
let 'n[2]=n[0]*4'; echo ${n[@]}
