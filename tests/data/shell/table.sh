declare -A port=([infra1]=2379 [infra2]=22379)
port["a b"]=1
port[x.y]=5
echo ${port[infra2]} "${port[a b]}" ${#port[@]}
for k in "${!port[@]}"; do echo "$k=${port[$k]}"; done | sort
unset 'port[infra1]'; echo ${port[infra1]:-gone} ${#port[@]}
((port[x.y]++)); echo ${port[x.y]}
[[ -v port[infra2] ]] && echo there
[[ -v port[no] ]] || echo missing
