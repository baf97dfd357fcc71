f() {
  local OPTIND=1 opt
  while getopts "ab:c" opt; do
    case $opt in a) echo a;; b) echo "b=$OPTARG";; c) echo c;; *) echo bad;; esac
  done
  shift $((OPTIND - 1)); echo "rest: $*"
}
f -a -b 1 x y; f -ab2 -c -- -d; f -c
