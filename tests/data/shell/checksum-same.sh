echo data > a; cp a b; echo other > c
if [ "$(md5sum < a)" = "$(md5sum < b)" ]; then echo same; fi
if [ "$(sha1sum a | awk '{print $1}')" != "$(sha1sum c | awk '{print $1}')" ]; then echo differs; fi
md5sum a b c | sort | awk '{print $1}' | uniq -d | wc -l
