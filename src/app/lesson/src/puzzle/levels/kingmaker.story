format 10
title en Kingmaker
title zh 扶上王位
about en A member votes only for a log that is at least as new as its own.
about zh 成员只把票投给日志不比自己旧的候选人。

step
puzzle
moves cut crash write wait
timers 2 1 3
say en Make infra3 the leader, although it always asks for votes last. Every member keeps a **log** of writes, and voters compare logs.
say zh 让 infra3 当上 Leader，可它总是最后一个拉票。每个成员都有一份记录写入的**日志**，投票时要比日志。
expect role infra3 leader
goal en infra3 leads
goal zh infra3 当上 Leader
hint en infra3 needs a voter that cannot win itself.
hint zh infra3 需要一个自己赢不了的投票者。
hint en Let infra2 miss a write before the leader goes.
hint zh 在 Leader 倒下之前，让 infra2 漏掉一次写入。
lost en Last to ask, and elected
lost zh 最后一个拉票，却当选了
then en infra2 asked first, and was refused. This rule is why a new leader always has every committed write.
then zh infra2 先拉票，却被拒绝了。正是这条规则保证了新 Leader 一定拥有全部已提交的写入。
solution
$ cut 1 2
$ write 1
$ crash 1
$ wait
wrong way
$ crash 1
$ wait
wrong way
$ crash 1
$ crash 2
$ wait
