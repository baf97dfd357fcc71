echo 'node-1 node-2' | awk '{print gensub(/node-([0-9])/, "n\\1", "g")}'
awk 'BEGIN{n=split("c a b",x); asort(x); for (i=1;i<=n;i++) printf "%s ", x[i]; print n}'
