retry() {
  local n=0 max=$1; shift
  until "$@"; do
    n=$((n + 1))
    [ "$n" -ge "$max" ] && return 1
  done
}
retry 3 true && echo ok
retry 2 false || echo failed
