printf 'app/a 3\napp/b 1\ndb/c 2\n' | awk '{print $2, $1}' | sort | sed 's/^\([0-9]*\) \(.*\)/{"k":"\2","v":\1}/' | jq -sc 'map(.v) | add'
