format 10
title en The night shift
title zh 夜班
about en Each put chooses its key’s lease anew.
about zh 每次 put 都会重新决定 key 的租约。

step
puzzle
moves commands
say en Work backward from the picture. It does not show which key is on which lease, or what the watch covers. ×2 means two events. Your next lease is `$B`.
say zh 从结果倒推。图上看不出哪个 key 用哪个租约，也看不出监听的范围。×2 表示两个事件；你新建的租约叫 `$B`。
setup
$ lease grant 30
$ txn <<EOF
|
| put ann 1 --lease=$LEASE
| put bob 1 --lease=$LEASE
| put dan 1 --lease=$LEASE
|
|
| EOF
hint en `ann`, `bob` and `dan` start on lease `$A`, but only `ann` expires with it. What did revision 3 do to the others?
hint zh `ann`、`bob`、`dan` 起初都在租约 `$A` 上，但只有 `ann` 随它过期。revision 3 对另外两个做了什么？
hint en In a transaction, each `put` can have its own `--lease`, or none.
hint zh 事务里的每条 `put` 都可以带自己的 `--lease`，也可以不带。
hint en `bob` moves to a longer lease, `cat` joins `$A`, and `dan` gets none. The watch covers `bob` and `cat`.
hint zh `bob` 换到更长的租约，`cat` 加入 `$A`，`dan` 不带租约。监听覆盖 `bob` 和 `cat`。
then en A put without `--lease` makes a key permanent. That is how a dead server stays registered forever.
then zh 不带 `--lease` 的 put 会让 key 永不过期。宕机的服务一直留在注册表里，往往就是这么来的。
solution
$ lease grant 40
$ watch bob dan
$ txn <<EOF
|
| put bob 2 --lease=$B
| put cat 2 --lease=$A
| put dan 2
|
|
| EOF
$ sleep 40
another way
$ lease grant 60
$ txn <<EOF
|
| put bob 2 --lease=$B
| put cat 2 --lease=$A
| put dan 2
|
|
| EOF
$ sleep 70
$ watch b d --rev=3
wrong way
$ lease grant 40
$ watch ann dan
$ txn <<EOF
|
| put bob 2 --lease=$B
| put cat 2 --lease=$A
| put dan 2
|
|
| EOF
$ sleep 40
wrong way
$ lease grant 5
$ watch bob dan
$ txn <<EOF
|
| put bob 2 --lease=$B
| put cat 2 --lease=$A
| put dan 2
|
|
| EOF
$ sleep 40
