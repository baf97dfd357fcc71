printf 'a b\nc\n' | jq -R -c 'split(" ")'; printf 'a\nb\n' | jq -Rsc 'split("\n")[:-1]'; printf 'k=1\nl=2\n' | jq -Rnc '[inputs | split("=") | {(.[0]): .[1]}] | add'
