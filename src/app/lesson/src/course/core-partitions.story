format 4
title en What if the network splits?
title zh 网络断开了会怎样？
about en Reason about network failures
about zh 分析网络故障的后果
keywords outcome unknown, timed-out write, 超时的写入, 结果未知
recap en Only the side with a majority can commit.
recap zh 只有多数派那一边能提交。
recap en A default read is never stale. `--consistency=s` can be.
recap zh 默认的读不会返回旧数据，`--consistency=s` 则有可能。
recap en A timeout means “unknown”, not “failed”. Retry with a transaction.
recap zh 超时不等于失败，而是结果未知，重试要用事务。

prelude
$ [admin] etcdctl put price 10

step
title en Cut off the leader
title zh 隔离 Leader
show cluster
say en In a **partition**, members keep running but cannot reach each other. Cut off the leader, infra1. Your shell can still reach it.
say zh 成员都活着，彼此却连不通，这叫**网络分区**。现在把 Leader infra1 隔离开，你的终端仍然连得上它。
ask en What does the put return?
ask zh 这条 put 会返回什么？
choice en An error, after a wait
choice zh 等一阵，然后报错
holds printed "*context deadline exceeded*"
choice en An error, at once
choice zh 立刻报错
feedback en infra1 cannot tell a broken network from a slow one, so it tries.
feedback zh infra1 分不清网络是断了还是慢，只能先试着复制。
choice en `OK`, at once
choice zh 立刻返回 `OK`
feedback en Even a leader needs a second copy before it may answer.
feedback zh 就算是 Leader，也得等到第二份副本才能答复。
choice en `OK`, after an election
choice zh 选举之后返回 `OK`
feedback en The others elect a leader, but the write cannot reach them.
feedback zh 另外两台会选出新 Leader，但这次写入传不过去。
$ sim isolate infra1; etcdctl put price 11
expect happened "infra1 isolated"
expect printed "*context deadline exceeded*"
then en infra1 stored the write but could not commit it, and the client gave up after 5 seconds. Meanwhile, the other two elected a leader.
then zh infra1 存下了这次写入，却没法提交，客户端等了 5 秒后放弃。这期间，另外两台选出了新 Leader。

step
title en Ask both sides
title zh 两边都问问
show cluster terminal
say en The price was 10 at the start. Set it to 20 through infra2, on port 22379. Then read it from infra1.
say zh 价格最初是 10。通过 infra2（端口 22379）把它改成 20，再从 infra1 读。
ask en What does the first read, without flags, return?
ask zh 第一条 `get` 会返回什么？
choice en An error
choice zh 报错
holds printed "*context deadline exceeded*" "price" "10"
choice en The old 10
choice zh 原来的 10
feedback en By default, a member first checks that it is up to date, which takes a majority.
feedback zh 默认情况下，成员要先确认自己的数据是最新的，这也离不开多数派。
choice en Its own 11
choice zh 它存下的 11
feedback en No read ever sees an uncommitted write.
feedback zh 没提交的写入，谁也读不到。
$ etcdctl put price 20 --endpoints=127.0.0.1:22379
$ etcdctl get price
$ etcdctl get price --consistency=s
expect put price = 20
expect printed "price" "10"
then en etcd would rather fail than return old data. The last command asked for a **serializable** read, which uses only the local copy. It got the stale 10, because infra1’s 11 is not committed.
then zh etcd 宁可报错，也不返回旧数据。最后一条是**串行化读**，只看本地已提交的数据，比默认的读更弱。infra1 的 11 还没提交，所以读到了过时的 10。

step
title en Repair the network
title zh 恢复网络
show cluster terminal
say en Reconnect infra1. Then use a watch to list every price that there has been.
say zh 让 infra1 重新连上，再用监听列出价格的全部历史。
ask en What is the history?
ask zh 历史是怎样的？
choice en 10, 20
choice zh 10、20
holds lost "*price 11*"
choice en 10, 11, 20
choice zh 10、11、20
feedback en etcd never merges the two sides by time.
feedback zh etcd 不会按时间合并两边的写入。
choice en 10, 20, 11
choice zh 10、20、11
feedback en infra1 does not submit its write again.
feedback zh infra1 不会把那次写入重新提交。
$ sim heal; sleep 2
$ etcdctl watch price --rev=1
expect lost "*price 11*"
expect printed "PUT" "price" "20"
then en The leader’s data always wins. The new leader never had 11, so infra1 discarded it. No client had been told `OK`.
then zh 一切以 Leader 的数据为准。新 Leader 没有 11，infra1 就把它丢掉了，反正也没对客户端说过 `OK`。

step
task
title en The write that failed
title zh “失败”的写入
show cluster store
say en A colleague says: “If a put times out, it didn’t happen.” Prove them wrong with the key `paid`. Use `sim kill` and `sim restart`, and what you know about who can win an election.
say zh 同事说：“put 超时了，就是没写进去。”请用 `paid` 这个 key 证明他错了。用得上的有 `sim kill`、`sim restart`，还有上一课的选举规则。
expect there paid and unacknowledged paid
goal en A put of `paid` returns an error, yet takes effect
goal zh 写 `paid` 的 put 报了错，最后却生效了
when there paid
feedback en That put returned `OK`, because the leader could reach a majority.
feedback zh 这条 put 返回了 `OK`，因为 Leader 连得上多数派。
when led infra2 or led infra3
feedback en Start over: infra2 and infra3 could reach each other, so they formed a majority that did not need infra1 or its write.
feedback zh 请重来：infra2 和 infra3 互相连得上，它俩自己就是多数派，用不着 infra1 和它存下的写入。
when logged "*paid*" and uncommitted * and not quorum
feedback en The put timed out but is stored, and its fate depends on who leads next.
feedback zh put 超时了，但已经存下，能不能生效要看下一任 Leader 是谁。
when logged "*paid*"
feedback en The write is not committed yet, so give the cluster a few seconds.
feedback zh 这次写入还没提交，再等几秒看看。
when not role * leader
feedback en Start over: a leader without a majority steps down within seconds, and then stores no new write.
feedback zh 请重来：Leader 失去多数派后，几秒内就会退位，之后不再接收写入。
hint en In step 3, the write was discarded because the next leader lacked it. Who must lead next?
hint zh 第 3 步的写入被丢弃，是因为新 Leader 没有它。那该让谁当选？
hint en Kill both followers and put. Then bring back only one, and wait.
hint zh 停掉另外两台再 put，然后只恢复其中一台，等一会儿。
solution
$ sim kill infra2; sim kill infra3
$ etcdctl put paid yes
$ sim restart infra2; sleep 5
then en The client saw the same error as in step 1, with the opposite result. Blindly retrying “add 50” could add it twice.
then zh 客户端看到的报错和第 1 步一样，结果却相反。要是不管不顾地重试“加 50”，就可能加两次。

another way
$ sim kill infra2; sim isolate infra1; etcdctl put paid 1; sim heal

wrong way
$ sim isolate infra1; etcdctl put paid yes; sim heal

# A cheat: a second, successful put.
wrong way
$ sim isolate infra1; etcdctl put paid yes; sim heal; sleep 3; etcdctl put paid yes
