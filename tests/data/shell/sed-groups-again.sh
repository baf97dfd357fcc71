echo 'aa bb cd' | sed -E 's/(.)\1/<\1>/g'; echo 'key=value' | sed 's/\(.*\)=\(.*\)/\2=\1/'; echo abc | sed 's/b/[&]/;s/c/\&/'
