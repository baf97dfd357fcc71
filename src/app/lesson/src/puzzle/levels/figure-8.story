format 10
title en Figure 8
title zh 论文里的陷阱
about en A leader may commit by counting copies only in its own term.
about zh Leader 只能靠数副本来提交自己任期的条目。
world raft=paper members=5 commit-own-term-only=false

step
puzzle
moves cut isolate crash write elect
say en **This Raft has a bug:** a leader commits any entry that a majority has, even from an older term. You nominate the candidates. Voters compare the **term** of the last entry first, and only then the length.
say zh **这个 Raft 有个 bug：**只要多数派都有，Leader 就提交，哪怕条目来自旧任期。候选人由你提名。投票时先比最后一个条目的**任期**，再比日志长度。
opening
$ crash 3
$ crash 4
$ crash 5
$ write 1
$ crash 1
$ restart 3
$ restart 4
$ restart 5
expect committed w1
goal en `w1` is committed
goal zh `w1` 已提交
expect forgotten w1
goal en After that, a leader is elected without it
goal zh 之后选出的 Leader 却没有它
when committed w1 and not uncommitted infra3 and not uncommitted infra4 and not uncommitted infra5
feedback en `w1` is committed, and no member has a rival entry. Every future leader will have it, so undo.
feedback zh `w1` 已提交，而且没有成员留着与它冲突的条目，以后的 Leader 都会有它。请撤销。
hint en Once `w1` is on a majority, only a log that ends in a newer term can win without it. Prepare that log first.
hint zh 没有 `w1` 的成员想当选，它最后一条日志的任期必须比 `w1` 的大。先造出这样一个成员。
hint en Elect infra5, and give it a write that nobody else gets. Then let infra2 spread `w1`.
hint zh 先选 infra5，给它一次别人都收不到的写入；再让 infra2 把 `w1` 传开。
hint en Remove infra2 before infra5 returns, or infra5’s entry is overwritten.
hint zh 在 infra5 回来之前先除掉 infra2，否则 infra5 的条目会被覆盖。
lost en 1 index, 2 histories
lost zh 同一个索引，两段历史
then en Look at index 1: the followers committed `w1`, and their leader has another entry. They can never agree again. This is Figure 8 of the Raft paper: a majority of copies does not make an old entry safe.
then zh 看索引 1：Follower 提交的是 `w1`，Leader 却是另一个条目，它们再也不会一致了。这就是 Raft 论文的图 8：旧任期的条目即使多数派都有，也不安全。
solution
$ elect 5
$ isolate 5
$ write 5
$ elect 2
$ crash 2
$ rejoin 5
$ elect 5
wrong way
$ isolate 5
$ elect 2
$ crash 2
$ rejoin 5
$ elect 5
$ elect 5
wrong way
$ elect 5
$ write 5
$ elect 2
