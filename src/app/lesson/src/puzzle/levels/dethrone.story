format 10
title en A quiet coup
title zh 不流血的政变
about en A leader stays while it reaches a majority.
about zh 只要还联系得上多数派，Leader 就不会下台。

step
puzzle
moves cut wait
say en A member that stops hearing from the leader asks for votes. It needs a **majority**: two of three. Replace the leader with nothing but scissors.
say zh 成员听不到 Leader 的消息就会发起选举，需要**多数派**（三票中的两票）才能当选。只靠剪线，换掉 Leader。
expect role infra2 leader or role infra3 leader
goal en Another member leads
goal zh 另一个成员当上 Leader
hint en Cut one link, wait, and read why the vote fails.
hint zh 先剪一条线，等待，看看选举为什么失败。
hint en Both followers must lose the leader, but not each other.
hint zh 两个 Follower 都要联系不上 Leader，但彼此还能通信。
lost en Deposed, and still running
lost zh 没宕机，却下了台
then en A member that still hears the leader ignores candidates, so one bad link topples nothing. Each election starts a new, numbered **term**.
then zh 还能听到 Leader 的成员不理会拉票，所以坏一条线推翻不了谁。每次选举都会开启一个新的**任期**，编号递增。
solution
$ cut 1 2
$ cut 1 3
$ wait
wrong way
$ cut 1 2
$ wait
wrong way
$ cut 1 2
$ cut 1 3
$ cut 2 3
$ wait
