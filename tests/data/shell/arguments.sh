set -- a "b c" d
echo $# "$1" "$2"
for a in "$@"; do echo "<$a>"; done
for a in "$*"; do echo "<$a>"; done
for a in $@; do echo "<$a>"; done
shift; echo $1 $#
for a; do echo $a; done
