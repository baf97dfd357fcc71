format 10
title en Last one out
title zh 谁先走
about en The keys of a lease expire together, and a plain put takes a key off its lease.
about zh 同一租约的 key 一起过期；不带租约的 put 会让 key 脱离租约。

step
puzzle
moves commands
say en A key on a **lease** expires with it. Lease `$A` exists, and your next one is `$B`. Time passes only when you `sleep`.
say zh 关联了**租约**的 key 会随租约过期。租约 `$A` 已经存在，你新建的叫 `$B`。只有 `sleep` 才会让时间流逝。
setup
$ lease grant 20
$ put ann in --lease=$LEASE
hint en Keys that expire in the same revision share a lease.
hint zh 在同一个 revision 过期的 key，用的是同一个租约。
hint en `bob` needs a shorter lease of its own. One long `sleep` can make two revisions.
hint zh `bob` 需要一个更短的租约。一次足够长的 `sleep` 能做出两个 revision。
then en An expiry is a delete that the leader makes for you: one revision per lease, however many keys it has.
then zh 过期就是 Leader 替你做的删除：一个租约一个 revision，不管它有多少个 key。
solution
$ lease grant 5
$ put bob in --lease=$B
$ put cat in --lease=$A
$ sleep 20
wrong way
$ put bob in --lease=$A
$ put cat in --lease=$A
$ sleep 20
wrong way
$ put bob in
$ put cat in --lease=$A
$ del bob
$ lease revoke $A
