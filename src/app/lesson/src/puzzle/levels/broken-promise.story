format 10
title en The broken promise
title zh 失信
about en A member must have an entry on disk before it confirms it.
about zh 成员必须先把条目落盘，才能确认。
world acknowledge-after-sync=false

step
puzzle
moves cut crash write wait
timers 3 2 1
say en **This Raft has a bug:** members confirm a write before it is on disk. infra2’s disk is slow, so a write stays in its memory for several moves. A crash wipes memory.
say zh **这个 Raft 有个 bug：**成员不等落盘就确认写入。infra2 的磁盘很慢，写入要过好几步才落盘。断电会清空内存。
setup
$ sim disk infra2 slow 2s
expect acknowledged *
goal en A client is told OK
goal zh 客户端收到 OK
expect forgotten *
goal en A new leader does not have that write
goal zh 新 Leader 却没有这次写入
hint en Make infra2’s confirmation the one that counts.
hint zh 让 infra2 的确认成为关键的那一票。
hint en Crash infra2 to make it forget. It must not get the write back when it restarts.
hint zh 让 infra2 断电失忆，而且重启后不能再拿回这次写入。
lost en It said OK, and lost the data
lost zh 说了 OK，数据却丢了
then en A majority had confirmed the write, but only one copy was real. This is why etcd waits for fsync, and why it needs fast disks.
then zh 多数派都确认了，真正存下的却只有一份。这就是 etcd 要等 fsync、也离不开快磁盘的原因。
solution
$ cut 1 3
$ write 1
$ crash 2
$ crash 1
$ restart 2
$ wait
wrong way
$ write 1
$ crash 2
$ crash 1
$ restart 2
$ wait
wrong way
$ cut 1 3
$ write 1
$ wait
$ crash 2
$ crash 1
$ restart 2
$ wait
