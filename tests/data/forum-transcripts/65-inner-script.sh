#!/usr/bin/env bash
# A script in a variable, handed to another shell
etcdctl put counter 1 > /dev/null
read -r -d '' todo <<'END'
rev=$(etcdctl get counter -w fields | sed -nE 's,"Revision" : ([0-9]+),\1,p')
echo "at revision $rev"
etcdctl put counter $((rev + 1))
END
bash -c "$todo"
etcdctl get counter --print-value-only
