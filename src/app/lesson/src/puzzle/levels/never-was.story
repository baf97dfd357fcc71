format 10
title en The write that never was
title zh 从未发生的写入
about en An entry that is not committed can be overwritten.
about zh 没有提交的条目可能被覆盖。

step
puzzle
moves cut crash write wait
say en A write is **committed** once a majority has it. Until then, it is pending, and drawn dashed. Make a member erase a write from its own log.
say zh 多数派都收到之后，写入才算**提交**；在那之前它悬而未决，画成虚线。让某个成员从自己的日志里抹掉一次写入。
expect lost "*put*"
goal en A member discards a write
goal zh 某个成员丢弃了一次写入
hint en A leader without a majority still accepts a write, for a while.
hint zh 失去多数派的 Leader 在一段时间内仍会收下写入。
hint en Let the others elect a new leader. Then connect the old leader to the new one.
hint zh 让另外两个选出新 Leader，再把旧 Leader 连到新 Leader 上。
lost en Written, then unwritten
lost zh 写进去，又抹掉了
then en The new leader’s log wins. No promise was broken: that client was never told OK.
then zh 一切以新 Leader 的日志为准。这不算失信：那个客户端从没收到过 OK。
solution
$ cut 1 2
$ cut 1 3
$ write 1
$ wait
$ heal 1 2
wrong way
$ cut 1 2
$ cut 1 3
$ write 1
$ heal 1 2
wrong way
$ cut 1 2
$ cut 1 3
$ write 1
$ wait
$ heal 1 3
