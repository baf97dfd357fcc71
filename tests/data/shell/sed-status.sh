printf '1\n2\n3\n' | sed '2q5'; echo $?; printf '1\n2\n' | sed '2Q'; printf '1\n2\n' | sed -n '$='
