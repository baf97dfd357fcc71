format 10
title en Only scissors
title zh 只有剪刀
about en Every new leader writes an entry of its own.
about zh 每个新 Leader 都会先写一个自己的条目。

step
puzzle
moves cut wait
say en Make infra3 the leader again. It still asks last, and now you cannot write or crash anything. It looks impossible.
say zh 再让 infra3 当一次 Leader。它还是最后一个拉票，而这次你既不能写入，也不能断电。看起来不可能。
expect role infra3 leader
goal en infra3 leads
goal zh infra3 当上 Leader
hint en You are not the only one who writes. Watch the Raft log during an election.
hint zh 会写日志的不止你一个。选举的时候看看 Raft 日志。
hint en It takes two elections. infra1 must miss the first, and vote in the second.
hint zh 需要两次选举：让 infra1 错过第一次，在第二次投票。
lost en 2 coups, 0 writes
lost zh 2 次政变，0 次写入
then en A new leader’s first act is to append an empty entry. A member that misses an election is therefore behind, even if no client writes.
then zh 新 Leader 上任的第一件事就是追加一个空条目。所以哪怕没有客户端写入，错过选举的成员也会落后。
solution
$ cut 1 2
$ cut 1 3
$ wait
$ heal 1 3
$ cut 2 3
$ wait
wrong way
$ cut 1 2
$ cut 1 3
$ wait
$ heal 1 2
$ heal 1 3
$ cut 1 2
$ cut 2 3
$ wait
