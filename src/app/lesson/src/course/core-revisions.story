format 4
title en What is a revision?
title zh revision 是什么？
about en Recover old values
about zh 找回旧的值
keywords revision, version, mod_revision, create_revision, ModRevision, CreateRevision, revision vs version, difference between revision and version, MVCC, tombstone, compact, compaction, has been compacted, required revision has been compacted, ErrCompacted, 版本, 版本号, 修订版本, revision 和 version 的区别, 多版本, 墓碑, 压缩, 已被压缩, 已经被压缩, 历史被压缩
recap en The revision counts changes to the whole store. A version counts writes to one key.
recap zh revision 是整个存储的修改序号，version 是单个 key 的写入次数。
recap en `get --rev=N` reads the store as it was at revision N.
recap zh `get --rev=N` 读到的是 revision N 那一刻的存储。
recap en History stays readable until it is compacted.
recap zh 只要没被压缩，历史就一直能读。

step
title en Number every change
title zh 给每次修改编号
show store terminal
say en etcd gives each change the next number, its **revision**. An empty store is at revision 1. `-w fields` shows a key’s numbers.
say zh etcd 给每次修改编一个递增的号，叫 **revision**，空的存储是 1。加上 `-w fields` 能看到 key 的各种编号。
$ etcdctl put color blue
$ etcdctl put size 10
$ etcdctl put color green
$ etcdctl get color -w fields
expect put color = green
expect printed '"Version" : 2'
then en `color` was created at revision {r2} (`CreateRevision`) and last changed at {r4} (`ModRevision`). Its `Version` is 2, because it was written twice.
then zh `color` 创建于 revision {r2}（`CreateRevision`），最后一次修改是 {r4}（`ModRevision`）。它一共写过两次，所以 `Version` 是 2。
highlight output "ModRevision"

step
title en Ask for a revision
title zh 指定 revision 来读
show store terminal
say en Delete `color`. Then read it with `--rev={r3}`, the revision that wrote `size`.
say zh 先删掉 `color`，再用 `--rev={r3}` 读它。revision {r3} 写的是 `size`。
ask en What does the read return?
ask zh 会读到什么？
choice en The value `blue`
choice zh 读到 `blue`
holds printed "color" "blue"
choice en Nothing: the key is deleted
choice zh 读不到，key 已经删了
feedback en A delete is one more change. It does not erase the earlier ones.
feedback zh 删除只是又一次修改，不会抹掉之前的记录。
choice en Nothing: that revision is not its own
choice zh 读不到，这个 revision 不是它的
feedback en A revision names a state of the whole store, not only the key that changed.
feedback zh revision 对应的是整个存储的状态，不只是当时改动的那个 key。
choice en The value `green`
choice zh 读到 `green`
feedback en `green` came later. `--rev` never looks ahead.
feedback zh `green` 是后来才写的，`--rev` 不会往后看。
$ etcdctl del color
$ etcdctl get color --rev={r3}
expect deleted color
expect printed "color" "blue"
then en You read the store as it was at revision {r3}. To undo a delete, read the old value and put it again.
then zh 你读的是 revision {r3} 那一刻的存储。想撤销删除，把旧值读出来再写回去就行。
highlight read r{r3}

step
title en Make room
title zh 腾出空间
show store terminal
say en History takes space, so operators trim it. This is called **compaction**. Compact at revision {r5}.
say zh 历史很占空间，需要定期清理，这叫**压缩**（compaction）。现在压缩到 revision {r5}。
ask en `size` was written at revision {r3}. What does `get size` return now?
ask zh `size` 是在 revision {r3} 写的。现在 `get size` 会怎样？
choice en The value 10
choice zh 返回 10
holds there size = 10
choice en An empty result
choice zh 返回空
feedback en Compaction is not eviction. It never removes a current value.
feedback zh 压缩不是缓存淘汰，不会删掉当前值。
choice en A “compacted” error
choice zh 报错：已被压缩
feedback en Only a read that asks for an older revision gets that error.
feedback zh 只有指定了更早的 revision 才会报这个错。
$ etcdctl compaction {r5}
$ etcdctl get size
$ etcdctl get color --rev={r3}
expect compacted r{r5}
expect printed "*required revision has been compacted"
then en Current values stay. But you can no longer read any revision before {r5}, so `blue` is gone for good.
then zh 当前值都还在。但 {r5} 之前的 revision 不能再读，`blue` 彻底找不回来了。

step
task
title en Roll back a setting
title zh 回滚一项配置
show terminal
say en Someone changed the key `limit` several times, then deleted it. Each deployment writes the key `release`. Restore the value that `limit` had at the last deployment.
say zh 有人把 `limit` 改了好几次，最后还删了。每次发版都会写 `release` 这个 key。请查出最近一次发版时 `limit` 的值，把它恢复。
say en As on a real cluster, you have only the terminal.
say zh 和线上一样，这次没有图，只有终端。
setup
$ etcdctl put limit 120; etcdctl put release v1; etcdctl put limit 245
$ etcdctl put release v2; etcdctl put limit 980; etcdctl del limit
expect there limit = 245
goal en `limit` has that value again
goal zh 把 `limit` 恢复成当时的值
when there limit = 980
feedback en 980 is the last value, but it was written after `release`.
feedback zh 980 是删除前的值，但它写在 `release` 之后。
when there limit = 120
feedback en `limit` was 120 when `release` was created, but `release` was written again later.
feedback zh `release` 刚创建时 `limit` 是 120，可 `release` 后来又写过一次。
keep not compacted r6
feedback en That compaction destroyed the history that you need.
feedback zh 这一压缩，要找的历史就没了。
when there limit
feedback en `limit` exists again, but it never had that value.
feedback zh `limit` 是回来了，但它从来没有过这个值。
hint en First find out when `release` was last changed.
hint zh 先查 `release` 最后一次修改是什么时候。
hint en `-w fields` shows its `ModRevision`. Read `limit` at that revision, then put what you find.
hint zh 用 `-w fields` 看它的 `ModRevision`，按这个 revision 读 `limit`，再写回去。
solution
$ etcdctl get release -w fields
$ etcdctl get limit --rev=5
$ etcdctl put limit 245
then en All keys share one counter, so one key’s revision tells you where to look in another key’s history.
then zh 所有 key 共用一个计数器，所以拿一个 key 的 revision，就能查到别的 key 当时的值。

another way
$ etcdctl put limit $(etcdctl get limit --rev=4 --print-value-only)

wrong way
$ etcdctl put limit 980

# A cheat: only prints the right output.
wrong way
$ etcdctl put limit 1; echo limit; echo 245
