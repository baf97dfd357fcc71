format 10
title en Gridlock
title zh 僵局
about en A connected majority is not always enough to elect a leader.
about zh 就算有成员连得上多数派，也未必选得出 Leader。
world members=5

step
puzzle
moves cut isolate crash freeze write wait
say en “As long as one member reaches a majority, etcd elects a leader.” This Raft has no bug. Find the counterexample.
say zh “只要有成员连得上多数派，etcd 就能选出 Leader。”这次的 Raft 没有 bug，请举出反例。
expect connected *
goal en A member reaches three of the five, counting itself
goal zh 有成员连得上三个成员（含自己）
expect calm 10 and not role * leader
goal en A wait ends with no leader, not even a frozen one
goal zh 等待结束后没有 Leader（被冻结的 Leader 也算 Leader）
hint en Combine “Kingmaker” and “Last in line”.
hint zh 把“扶上王位”和“排在最后的人”结合起来。
hint en Build a star whose center has missed a write.
hint zh 搭一个星形，让中心漏掉一次写入。
lost en A majority, and no leader
lost zh 有多数派，却没有 Leader
then en The only member that reaches a majority is behind, and only a leader could bring it up to date. Raft keeps your data safe here, but stays down until the network is repaired.
then zh 唯一连得上多数派的成员日志落后，而能帮它补上的只有 Leader。这时 Raft 保得住数据，却要等网络修好才能恢复。
solution
$ cut 1 5
$ write 1
$ crash 1
$ crash 2
$ cut 3 4
$ wait
wrong way
$ crash 1
$ crash 2
$ crash 3
$ wait
$ restart 3
wrong way
$ crash 1
$ crash 2
$ cut 3 4
$ wait
