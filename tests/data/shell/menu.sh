f() {
  case "$1" in
    start) echo starting ;;
    stop) echo stopping ;;
    *) echo "usage: $0 {start|stop}"; return 1 ;;
  esac
}
f start; f stop; f x > /dev/null; echo $?
