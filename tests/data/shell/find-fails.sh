# What follows a command of find is for places where it ended well.
touch a b
find . -name '[ab]' -exec sh -c 'test "$1" = ./a' - {} \; -print
find . -name '[ab]' -exec sh -c 'test "$1" = ./a' - {} \; -delete
ls
find . -name b -exec sh -c 'exit 3' \; -exec sh -c 'echo never' \; -print; echo $?
