#!/usr/bin/env bash
# A wrapper of one's own, written, made executable and run
cat > kv.sh <<'END'
#!/bin/bash
ctl="etcdctl --endpoints=$HOST:2379"
case "$1" in
  set) [ $# = 3 ] || { echo "usage: $0 set KEY VALUE"; exit 64; }; $ctl put "$2" "$3" ;;
  get) $ctl get "$2" --print-value-only ;;
  *) echo "usage: $0 set|get"; exit 64 ;;
esac
END
./kv.sh get a 2> /dev/null; echo "exit $?"
chmod +x kv.sh
./kv.sh set lamp "on and off"
./kv.sh get lamp
./kv.sh set lamp; echo "exit $?"
