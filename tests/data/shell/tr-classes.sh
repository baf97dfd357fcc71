echo "Hello World" | tr '[:upper:]' '[:lower:]'; echo "a:b" | tr ':' ' '; echo aabbcc | tr -s a-c; echo abc | tr abc xy
