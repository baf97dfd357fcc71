x=(); echo "[${x[@]}]" ${#x[@]}
for i in "${x[@]}"; do echo never; done
set -u; echo "${x[@]}" ok
