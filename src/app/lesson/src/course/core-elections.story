format 4
title en What happens when a server dies?
title zh 服务器宕机了会怎样？
about en Predict what a cluster survives
about zh 判断集群扛得住哪些故障
keywords quorum, majority, why odd, why not two, odd number of members, even number, cluster size, how many nodes, fault tolerance, high availability, quorum lost, no leader, request timed out, context deadline exceeded, 多数派, 过半, 法定人数, 为什么是奇数, 奇数, 两个成员, 为什么不是两个, 为什么不能两台, 奇数节点, 偶数, 几个节点, 集群规模, 容错, 高可用, 超时
keywords why 2 of 3, two of three, 2 of 3, why three servers, 三台为什么要两台, 三分之二
recap en A write is committed once a majority has stored it.
recap zh 多数派存下了，写入才算提交。
recap en A leader needs a majority’s votes, and nobody votes for older data.
recap zh 当选需要多数派的票，而谁也不会投给数据比自己旧的成员。
recap en Any two majorities overlap, so every leader has every committed write.
recap zh 两个多数派必有交集，所以新 Leader 一定有全部已提交的写入。

step
title en Three servers
title zh 三台服务器
show cluster
say en Your store runs on three servers, called **members**. One, the **leader**, copies each write to the other two, its followers. `sim` commands control this simulator: use one to crash infra3.
say zh 你用的存储其实跑在三台服务器上，每台叫一个**成员**。其中的 **Leader** 负责把写入复制给另外两个 Follower。`sim` 是模拟器的命令，用它让 infra3 宕机。
ask en When does the put return `OK`?
ask zh put 什么时候返回 `OK`？
choice en Once infra2 has it too
choice zh 等 infra2 也存下
holds put color = blue
choice en Once the leader has it
choice zh Leader 存下就返回
feedback en Redis works like that, but a single copy could be lost.
feedback zh Redis 是这么做的，但只有一份就可能丢。
choice en Once infra3 is back
choice zh 等 infra3 恢复
feedback en Then any single crash would stop all writes.
feedback zh 那样的话，随便坏一台就写不了了。
$ sim kill infra3
$ etcdctl put color blue
expect stopped infra3
expect put color = blue
then en A write is **committed** when more than half of the members have stored it: a **majority**, or quorum. Here, that is 2 of 3.
then zh 超过半数的成员存下之后，写入才算**提交**。这些成员叫**多数派**（quorum），三台里就是两台。

step
title en The leader dies
title zh Leader 宕机
show cluster
say en Crash the leader, and start infra3 again. A member that hears no leader for a random 1 to 2 seconds asks for votes.
say zh 让 Leader 宕机，再启动 infra3。成员如果 1 到 2 秒（随机）听不到 Leader 的消息，就会发起选举。
ask en Who becomes the leader?
ask zh 谁会当选？
choice en Always infra2
choice zh 一定是 infra2
holds led infra2
choice en Whoever asks first
choice zh 谁先发起就是谁
feedback en That decides only between members with the same data.
feedback zh 只有数据一样新时，才是先到先得。
choice en Nobody: it is one against one
choice zh 一比一，选不出来
feedback en A member can vote for another one, and 2 of 3 votes are enough.
feedback zh 成员可以把票投给别人，三票里拿到两票就够了。
$ sim kill infra1
$ sim restart infra3
$ sleep 5
expect led infra2
then en A leader needs a majority’s votes, including its own. Nobody votes for a member with older data, and infra3 had missed `blue`. It has now caught up. These rules are called **Raft**.
then zh 当选需要多数派的票，自己那票也算。谁也不会投给数据比自己旧的成员，而 infra3 当时缺了 `blue`（现在已经补上）。这套规则就是 **Raft**。
highlight member infra2

step
title en Was that luck?
title zh 这是碰巧吗？
show majorities
say en In the picture, select who stored the write and who voted. Can you make both rows a majority, with no member in both?
say zh 在图里选一选：哪些成员有这条数据，哪些投了票。能不能让两行都过半，又没有重叠的成员？
say en Then read the key. Your shell talks to infra1, which is down, so use `--endpoints` to ask infra3.
say zh 然后读一下这个 key。终端默认连的 infra1 已经宕机，所以用 `--endpoints` 改连 infra3。
$ etcdctl get color --endpoints=127.0.0.1:32379
expect printed "color" "blue"
then en Two majorities always share a member, so a committed write survives every election.
then zh 两个多数派一定有共同的成员，所以不管怎么选举，已提交的写入都不会丢。
then en Three members survive one failure, and five survive two. Four survive only one, because their majority is three.
then zh 三台能坏一台，五台能坏两台。四台的多数派是三台，所以也只能坏一台。

step
task
title en Rig an election
title zh 操纵一场选举
show cluster
say en infra1 leads again. Using `sim kill`, `sim restart` and `put`, arrange an election that only infra3 can win.
say zh 现在 Leader 又是 infra1。请用 `sim kill`、`sim restart` 和 `put`，安排一场只有 infra3 能赢的选举。
expect role infra3 leader
goal en infra3 is the leader
goal zh infra3 当上 Leader
expect unrivaled infra3
goal en No other running member could have won
goal zh 其他在线的成员都不可能当选
when role infra3 leader
feedback en infra3 won, but a voter had the same data and could have won instead.
feedback zh infra3 是赢了，但投票的成员数据和它一样新，本来也可能当选。
when role infra2 leader or role infra1 leader and led infra1 after t2
feedback en Another member won, because its data was at least as new as infra3’s.
feedback zh 别的成员当选了，因为它的数据不比 infra3 旧。
when not role * leader
feedback en There is no leader yet: an election takes two running members and a few seconds.
feedback zh 还没有 Leader：选举至少要两个成员在线，还得等上几秒。
hint en infra3 needs one vote besides its own. What would stop that voter from winning?
hint zh infra3 除了自己还需要一票。怎样才能让投这一票的成员选不上？
hint en Make infra2 miss a write. It must not be able to catch up before the election.
hint zh 让 infra2 漏掉一次写入，而且别让它在选举前补上。
solution
$ sim kill infra2
$ etcdctl put color red
$ sim kill infra1
$ sim restart infra2
$ sleep 5
then en infra3 had a write that its voter lacked. No time passes between your commands here; on a real cluster, a member catches up as soon as it reaches a leader.
then zh infra3 有这次写入，给它投票的成员当时却没有。模拟器里两条命令之间不走时间；真实集群中，成员一连上 Leader 就会补齐数据。

another way
$ sim isolate infra2; etcdctl lease grant 60; sim kill infra1; sim heal

wrong way
$ sim kill infra1; sleep 5

# A cheat: hands the leadership over.
wrong way
$ etcdctl move-leader $(etcdctl member list | grep infra3 | cut -d, -f1)
