# The tour of the Learn view. docs/writing-lessons.md describes the format.
format 10
title en The tour
title zh 导览
client en web server
client zh Web 服务
client en watcher
client zh 监听者
client en client 2
client zh 客户端 2

step
title en A first write
title zh 第一次写入
expect put hello = world

stage
show cluster
title en etcd is a **key-value store** that keeps working when a server dies.
title zh etcd 是一个**键值存储**，坏掉一台服务器，照样工作。
say en Kubernetes keeps its state in it. Try it on three simulated servers.
say zh Kubernetes 用它保存状态。在三台模拟的服务器上试试看。
pace slow
$ etcdctl put hello world

stage
show cluster
title en Your write is safe
title zh 写入已保存
say en One server, the **leader**, copied your write to the others. It counted as soon as two of the three had it on disk. etcd calls that **committed**. Only then did you get `OK`.
say zh 主节点（**Leader**）把你的写入复制给两个从节点（Follower）。三台中有两台写入磁盘，这次写入就算数，etcd 称之为**已提交**。到这时你才收到 `OK`。

step
title en Revisions
title zh revision
expect put hello = etcd
expect put city = paris

stage
title en Write twice more
title zh 再写两次
say en Every server holds the whole store, but is labeled only with the last write. Give `hello` a new value, and watch what happens to the old one.
say zh 每台服务器都有完整的“存储”，标签上只显示最近一次写入。给 `hello` 写入新值，看看旧值会怎样。
depends keys hello
highlight key hello
label key
highlight value hello
label en value
label zh 值
pace fast
$ etcdctl put hello etcd
$ etcdctl put city paris

stage
title en Nothing was overwritten
title zh 旧值没有被覆盖
say en Every change gets the next number, called a **revision**. All keys share one counter, which starts at 1. Select `hello` to see what changed.
say zh 每次修改都会得到一个递增的版本号，叫作 **revision**，所有 key 共用，从 1 开始。点一下 `hello`，看看改了什么。
depends keys hello
highlight old hello
label en old value, still kept
label zh 旧值仍然保留

step
title en Reading the past
title zh 读取历史版本
expect printed "hello" "world"

stage
title en Read the past
title zh 读取历史版本
say en You can read the store as it was at any earlier revision. Try dragging the yellow handle to the left. Then run this to read revision {r2}.
say zh 任意历史版本都可以读取。先把黄色滑块向左拖一拖，再运行这条命令读取 revision {r2}。
highlight handle
highlight key hello
pace fast
$ etcdctl get hello --rev={r2}

stage
title en The old value is still there
title zh 旧值还在
say en The yellow line is your read: it returns the values that it crosses. Old revisions stay readable until you discard them, which is called **compaction**.
say zh 黄线就是这次读取：它穿过哪些值，就读到哪些值。旧的 revision 一直可以读取，直到被清理。清理历史版本的操作叫 compact（**压缩**）。
highlight read r{r2}
highlight key hello

step
title en Leases
title zh 租约
expect put web/addr leased
expect put web/state leased
expect printed "*keepalived with TTL(10)"

stage
title en Keys that expire
title zh 会过期的 key
say en A web server wants to publish its address, but only while it is alive. So it asks etcd for a 10-second countdown, called a **lease**.
say zh 一个 Web 服务想注册自己的地址，但只在自己存活时有效。于是它向 etcd 申请一个 10 秒的**租约**（lease），也就是一个倒计时。
pace fast
$ [web server] etcdctl lease grant 10

stage
title en Attach two keys
title zh 关联两个 key
say en The bar on the right is the lease, called $LETTER for short. It waits while you read. Unlike a TTL in Redis, one lease can hold many keys.
say zh 右边的横条就是租约，图中简称 $LETTER。你阅读时，倒计时会等你。与 Redis 的 TTL 不同，一个租约可以关联多个 key。
while lease-left 9
pace fast
$ [web server] etcdctl put web/addr 10.0.0.1 --lease=$LEASE
$ [web server] etcdctl put web/state ready --lease=$LEASE
until lease-left 5

stage
title en Five seconds left
title zh 还剩 5 秒
say en At zero, both keys would be deleted. A healthy web server prevents that by resetting the countdown, with a **keep-alive**.
say zh 倒计时一归零，两个 key 都会被删除。正常运行的服务会不断重置倒计时，这叫**续约**（keep-alive）。
while lease-left 5
$ [web server] etcdctl lease keep-alive $LEASE

stage
title en Still alive
title zh 我还活着
say en The web server now sends a keep-alive every few seconds, and the bar refills. No key changes, so there is no new revision.
say zh 现在 Web 服务每隔几秒续约一次，横条随之回满。没有 key 发生变化，所以不会产生新的 revision。
while there web/addr
time flows

step
title en Watches and expiry
title zh 监听与到期
expect put web/state = busy watched
expect expired web/addr web/state watched

stage
title en Hear about changes
title zh 收到变化通知
say en Another program wants to know when `web/` keys change, so it opens a **watch**. Unlike Redis pub/sub, a watch can resume from a revision after a disconnect.
say zh 另一个程序想知道 `web/` 下的 key 何时变化，于是开启**监听**（watch）。与 Redis 的发布订阅不同，断线后可以从某个 revision 接着收。
$ [watcher] etcdctl watch web/ --prefix
$ etcdctl put web/state busy --lease=$LEASE

stage
title en The watcher was told
title zh 监听者收到了通知
say en etcd pushed `PUT web/state busy` to the watcher. It gets every change, in order. Now crash the web server, and keep an eye on the lease’s bar.
say zh etcd 把 `PUT web/state busy` 推送给了监听者。每次变化都会按顺序送达。现在让 Web 服务崩溃，注意看租约的横条。
button en Crash the web server
button zh 让 Web 服务崩溃
interrupt [web server]
until expired

stage
title en Both keys went at once
title zh 两个 key 同时消失
say en Without keep-alives, the lease **expired**. etcd deleted both of its keys in one revision and told the watcher. Nobody had to clean up after the crash.
say zh 没人续约，租约**到期**了。它关联的两个 key 在同一个 revision 里被删除，监听者也收到了通知。不需要任何人来清理。
close [web server]
close [watcher]

step
title en A dead leader
title zh Leader 宕机
expect led * after t2
expect put hello = again

stage
show cluster
title en Now kill the leader
title zh 现在杀掉 Leader
say en Every write goes through the leader. The moving dots are its **heartbeats**, which tell the followers “I’m still here”. Press the blue hexagon to kill it. (`sim` commands control the simulator.)
say zh 每次写入都要经过 Leader。移动的小圆点是它的**心跳**，告诉 Follower“我还在”。点一下蓝色的六边形，杀掉它。（`sim` 是模拟器命令。）
highlight leader
time flows
pace slow
$ sim kill $LEADER
until silence

stage
show cluster
title en Silence
title zh 心跳停了
say en The heartbeats have stopped, and no write can be committed. Each follower waits for a random time, shown by its ring, so that one of them acts first.
say zh 没有 Leader，任何写入都无法提交。每个 Follower 各自等待一段随机的时间（见圆环），先超时的发起选举。
while not role * leader
button en Keep waiting
button zh 继续等待
pace slow
until vote-request

stage
show cluster
title en “Vote for me”
title zh “请投我一票”
say en $CANDIDATE starts an **election**: it votes for itself and asks the others. A server votes only for a candidate whose data is at least as new as its own.
say zh $CANDIDATE 发起**选举**：先投自己一票，再向其他服务器拉票。候选者（Candidate）的数据不能比投票方旧，否则会被拒绝。
while role * candidate
button en Count the votes
button zh 看投票结果
pace slow
until elected

stage
show cluster
title en A new leader
title zh 新的 Leader
say en Two votes win. Each election starts a numbered **term**. Every committed write was on at least two servers, so it survived. Now use $LEADER. Client libraries skip a crashed server.
say zh 两票即当选。每次选举都开启一个带编号的**任期**。已提交的写入都至少存了两份，坏一台也不会丢。现在改连 $LEADER，客户端库会自动跳过崩溃的服务器。
connect $LEADER
$ etcdctl put hello again

stage
show cluster
title en Two servers are enough
title zh 两台就够了
say en The write was committed with one server dead. Bring $DOWN back, and the leader sends it what it missed.
say zh 坏了一台服务器，写入照样提交了。现在重启 $DOWN，Leader 会把它错过的内容补给它。
pace fast
$ sim restart $DOWN
until caught-up

step
title en A split network
title zh 网络分区
expect lost "*hello tea*"
expect put hello = milk
expect printed "Error: *"

stage
show cluster
title en Why two of three?
title zh 为什么至少要两台？
say en All three agree again. Now cut the leader’s network links to the other two. You can still reach it, so a client library would keep using it. Write to it.
say zh 三台又一致了。现在切断 Leader 与另外两台之间的网络。你仍然连得上它，所以客户端库也不会避开它。向它写入试试。
$ sim isolate $LEADER
$ etcdctl put hello tea
until quiet

stage
show cluster
title en One is not enough
title zh 一台不够
say en Only $ISOLATED has “tea”, so it is not committed, and you keep waiting. A read there would wait too, rather than risk an outdated answer.
say zh `tea` 只写到了 $ISOLATED，无法提交，你只能一直等。在这里读取也会等待，以免读到过时的值。
while running *
button en Keep waiting
button zh 继续等待
until elected

stage
show cluster
title en The other side elects a leader
title zh 另一边选出了 Leader
say en The other two missed its heartbeats and elected $LEADER. $ISOLATED could not reach a majority, so it stepped down. A second client now writes to $LEADER.
say zh 另外两台收不到心跳，选出了 $LEADER。$ISOLATED 联系不上多数派，主动退位。现在另一个客户端向 $LEADER 写入。
connect [client 2] $LEADER
$ [client 2] etcdctl put hello milk

stage
show cluster
title en Only one side can say yes
title zh 只有多数派能写入
say en “milk” was committed; your “tea” timed out. If one server were enough, the two sides would now disagree. Only one side can have a majority, called a **quorum**.
say zh `milk` 已提交，你的 `tea` 超时了。假如一台就能提交，两边的数据就会不一致。但最多只有一边是**多数派**（quorum），所以不会脑裂。
button en Repair
button zh 修复网络
$ sim heal
until caught-up

step
title en Recap
title zh 总结
expect printed "hello" "milk"

stage
show cluster
title en All three agree again
title zh 三台恢复一致
say en $ISOLATED dropped “tea” and copied “milk”. You never got `OK` for “tea”, so no promise was broken. But a write that times out can also commit later.
say zh $ISOLATED 丢弃了 `tea`，复制了 `milk`。`tea` 从未返回 `OK`，所以不算丢数据。不过，超时的写入也可能稍后才提交。
pace fast
close [client 2]
$ etcdctl get hello

stage
title en That is etcd
title zh 这就是 etcd
say en Every change gets a **revision**.
say zh 每次修改都有一个 **revision**。
say en A **lease** deletes its keys when it expires.
say zh **租约**到期，它关联的 key 一起删除。
say en A **watch** reports every change.
say zh **监听**会推送每一次变化。
say en A **majority** commits and elects.
say zh 提交和选举都靠**多数派**。

stage
title en When to use it
title zh 什么时候用它
say en Redis answers before it copies a write, so it is faster but can lose one. Use etcd for small data that must be right: settings, locks, service addresses.
say zh Redis 先应答、后复制，所以更快，但可能丢写入。etcd 适合量小但不能出错的数据：配置、锁、服务地址。
say en In etcd’s docs, keeping old revisions is **MVCC**, and copying and voting is **Raft**.
say zh 在 etcd 文档里，保留历史版本叫 **MVCC**，复制和投票的规则叫 **Raft**。
say en Next, in the Playground, click **What if…** on a command to change it and compare what happens.
say zh 接下来，到“自由练习”里点击一条命令的**假如…**，改一改它，对比会发生什么。
