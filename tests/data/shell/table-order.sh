declare -A m
for w in alpha beta gamma delta one two three; do m[$w]=1; done
echo "${!m[@]}"
