set -- one two three
echo ${@} ${#} "${1}x"
