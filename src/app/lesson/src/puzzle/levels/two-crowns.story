format 10
title en Two crowns
title zh 两顶王冠
about en Raft allows one leader per term, not one at a time.
about zh Raft 保证的是每个任期一个 Leader，而不是同一时刻一个。

step
puzzle
moves cut crash freeze write wait
say en They say that Raft never has two leaders. Prove them wrong. A **frozen** member’s clock stops, as in a paused virtual machine.
say zh 都说 Raft 不会有两个 Leader，证明他们错了。成员被**冻结**后时钟会停下，就像虚拟机被挂起。
expect two-leaders
goal en Two running members are both the leader
goal zh 两个运行中的成员同时是 Leader
hint en A leader steps down when it notices that it is alone, or hears of a newer term. Prevent both.
hint zh Leader 发现自己落单，或者听说有新任期，都会退位。两样都要防住。
hint en Freeze it during the election. Cut its links first, or the news will be waiting for it.
hint zh 选举期间冻结它。要先剪断它的线，否则一醒来就会收到消息。
lost en 2 leaders at once
lost zh 同时有 2 个 Leader
then en Their terms differ, and the old leader has no majority, so it cannot commit anything. Two leaders are harmless in Raft. In your own code, they may not be.
then zh 两者任期不同，旧 Leader 没有多数派，什么也提交不了。两个 Leader 在 Raft 里无害，在你自己的代码里就未必了。
solution
$ cut 1 2
$ cut 1 3
$ freeze 1
$ wait
$ thaw 1
wrong way
$ cut 1 2
$ cut 1 3
$ wait
wrong way
$ freeze 1
$ wait
$ thaw 1
