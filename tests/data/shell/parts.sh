s="hello"; echo ${s:1:3} ${s: -2} ${#s} ${s/l/L} ${s//l/} ${s%l*} ${s%%l*} ${s#*l} ${s##*l}
