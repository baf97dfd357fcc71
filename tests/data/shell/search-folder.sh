mkdir -p conf/sub
echo 'listen 2379' > conf/a.conf; echo 'listen 2380' > conf/sub/b.conf; echo '# none' > conf/c.txt
grep -rl listen conf | sort
grep -rn --include='*.conf' 2380 conf
grep -rh listen conf | awk '{s += $2} END {print s}'
egrep -o '[0-9]+' conf/a.conf
