x=([3]=c [1]=a d)
echo "${!x[@]}" "${x[@]}"
declare -a y=(1 2); declare -p y x
