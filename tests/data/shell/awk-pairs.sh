printf 'k1\nv1\nk2\nv2\n' | awk 'NR%2{k=$0;next}{print k"="$0}'
