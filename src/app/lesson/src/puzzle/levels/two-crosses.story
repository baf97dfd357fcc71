format 10
title en Two crosses at once
title zh 一刀两个
about en A request can cover a prefix, or any range of keys.
about zh 一个请求可以覆盖一个前缀，也可以覆盖任意一段 key。

step
puzzle
moves commands
say en Two keys vanish in one revision, and then two more. Keys are sorted, and `del` takes a prefix or a range.
say zh 一个 revision 删掉两个 key，接着再删两个。key 是按顺序排的，`del` 可以按前缀或范围删除。
setup
$ txn <<EOF
|
| put job/1 a
| put job/2 b
| put jobs 2
| put log c
| put logo d
|
|
| EOF
hint en `del job/ --prefix` deletes every key that starts with `job/`. Try `get` first: reading is free.
hint zh `del job/ --prefix` 会删掉所有以 `job/` 开头的 key。可以先用 `get` 试试，读不计步数。
hint en `del FROM TO` deletes from FROM up to, but not including, TO.
hint zh `del FROM TO` 删除从 FROM 到 TO 的 key，不含 TO。
then en There are no directories. A prefix is just a range of sorted bytes, and a range excludes its end.
then zh etcd 没有目录。前缀只是一段按字节排序的范围，而且范围不含终点。
solution
$ del job/ --prefix
$ del jobs logo
another way
$ del job/1 jobs
$ del a log0
wrong way
$ del job --prefix
wrong way
$ del job/ --prefix
$ del jobs log
