echo $(echo $(echo deep)) `echo \`echo two\``
D=$(printf 'a\n\n\n'); echo "[$D]"
