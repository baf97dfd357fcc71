printf 'a 1\nb 2\nc\n' | while read k v; do echo "$k=$v"; done
