format 4
title en etcd or Redis?
title zh 选 etcd 还是 Redis？
about en Choose between etcd and Redis
about zh 在 etcd 和 Redis 之间做选型
keywords etcd vs Redis, difference, compare, asynchronous replication, Sentinel, failover, lost write, two primaries, WAIT, min-replicas-to-write, etcd 和 Redis 的区别, 对比, 选型, 异步复制, 哨兵, 主从切换, 故障转移, 丢数据
recap en Redis replies before it replicates, so a failover can lose a write.
recap zh Redis 先应答、后复制，主从切换时可能丢写入。
recap en etcd replies once a majority has the write on disk.
recap zh etcd 要等多数派落盘才应答。
recap en Use etcd for small data that must be right, and Redis for speed and volume.
recap zh 量小但不能错的数据放 etcd，量大、要快的放 Redis。
world redis=true

# The Sentinels need a few seconds to discover each other.
prelude
$ [admin] sleep 15

step
title en Write to both
title zh 两边各写一次
show redis
say en Each machine now runs Redis too: the primary on infra1, and two replicas. **Sentinel** replaces a primary that stops responding.
say zh 现在每台机器上还跑着 Redis：infra1 是主节点，另外两台是从节点。主节点失联时，由**哨兵**（Sentinel）负责切换。
$ etcdctl put price 10
$ redis-cli SET price 10
expect put price = 10
expect redis-accepted price = 10 or redis-accepted price = 11
then en Redis answered several times faster. It also holds more: etcd is meant for a few gigabytes in all. The next steps show what you get in return.
then zh Redis 快了好几倍，容量也大得多，etcd 总共只适合存几个 GB。接下来看看 etcd 换来了什么。
highlight row price

step
title en The same partition
title zh 同样的网络分区
show redis
say en Cut off the machine infra1, and write to both systems on it.
say zh 隔离 infra1 这台机器，再往它上面的两个系统各写一次。
ask en Where do you get `OK`?
ask zh 谁会返回 `OK`？
choice en Only Redis
choice zh 只有 Redis
holds redis-accepted price = 11 and not put price = 11
choice en Neither
choice zh 都不会
feedback en By default, a Redis primary does not wait for any replica.
feedback zh Redis 的主节点默认不等从节点确认。
choice en Both
choice zh 都会
feedback en etcd’s leader cannot commit without a majority.
feedback zh 没有多数派，etcd 的 Leader 提交不了。
$ sim isolate infra1; etcdctl put price 11
$ redis-cli SET price 11
expect redis-accepted price = 11
then en Redis stayed available, but only one server has the 11 that it confirmed.
then zh Redis 仍然可用，但刚写成功的 11 只存在一台机器上。

step
title en Ten seconds later
title zh 十秒之后
show redis
say en Leave the network broken, and give Sentinel time to act.
say zh 先不修网络，给哨兵一点时间。
ask en Where can you write to Redis now?
ask zh 现在哪些 Redis 节点接受写入？
choice en The old primary and a new one
choice zh 新旧两个主节点
holds primary infra1
choice en Only a newly chosen primary
choice zh 只有新选的主节点
feedback en Nobody can tell the old primary that it was replaced.
feedback zh 没人能通知旧主节点它已经被换掉了。
choice en Only the primary on infra1
choice zh 只有原来的主节点
feedback en The other two Sentinels are a majority, and promote a replica.
feedback zh 另外两个哨兵已经过半，会提升一个从节点。
$ sleep 10
$ redis-cli GET price; redis-cli -p 6380 GET price; redis-cli -p 6381 GET price
expect printed '"11"' '"10"'
then en Two primaries with different data: a **split brain**. When they meet again, the old one copies the new one. `WAIT` and `min-replicas-to-write` reduce this risk, but do not remove it.
then zh 两个主节点，两份不同的数据，这就是**脑裂**。网络恢复后，旧主节点的数据会被新主节点覆盖。`WAIT` 和 `min-replicas-to-write` 能降低风险，但不能根除。

step
task
title en Lose an order
title zh 弄丢一个订单
show redis cluster
say en Make Redis say `OK` to setting `order` to `paid`, and then lose that write, using `sim isolate` and `sim heal`. Get an `OK` for the same write from etcd, any way you like.
say zh 用 `sim isolate` 和 `sim heal`，让 Redis 先把 `order` 成功写成 `paid`，再把这次写入弄丢。同样的值也要成功写进 etcd，时机随你。
setup
$ etcdctl put order new; redis-cli SET order new
expect there order = paid and not unacknowledged order
goal en etcd said `OK`, and has `paid`
goal zh etcd 写入成功，而且没丢
expect redis-accepted order = paid
goal en Redis said `OK`
goal zh Redis 写入成功
expect redis-lost order
goal en No Redis server has `paid` any more
goal zh 所有 Redis 节点都丢了 `paid`
when logged "*order paid*" and not there order = paid
feedback en etcd did not commit your put, so try the majority’s side: `--endpoints=127.0.0.1:22379`.
feedback zh etcd 没有提交你的 put，改发给多数派那边试试：`--endpoints=127.0.0.1:22379`。
when redis-lost order
feedback en Redis has lost a write, but both systems must have confirmed `paid`.
feedback zh Redis 已经丢了写入，但两个系统都得成功写入过 `paid` 才算。
when redis-replicated order and redis-accepted order = paid
feedback en A replica already has `paid`, so it will survive a failover: start over.
feedback zh 从节点已经收到了 `paid`，再切换也丢不了，请重来。
when not redis-accepted order = paid and not redis-accepted order = new
feedback en A client changed or removed the order, which is not the same as losing it.
feedback zh 这是客户端主动改掉或删掉的，不算丢。
when primary infra1 and primary infra2 or primary infra1 and primary infra3
feedback en There are two primaries, and the old one gives way only some 15 seconds after they can talk again.
feedback zh 现在有两个主节点，网络恢复后还要十几秒，旧的才会让位。
when redis-accepted order = paid
feedback en Redis still has the order, and keeps it unless a replica without it becomes the primary.
feedback zh Redis 里订单还在，除非一个没收到它的从节点当上主节点。
hint en The order of events matters. When must Redis get the write, so that no replica hears of it?
hint zh 关键在先后顺序。什么时候写 Redis，从节点才收不到？
hint en Put, isolate infra1, `SET`, wait for a new primary, heal, and wait again.
hint zh 先 put，再隔离 infra1，然后 `SET`；等新主节点出现后恢复网络，再等一会儿。
solution
$ etcdctl put order paid
$ sim isolate infra1; redis-cli SET order paid
$ sleep 15
$ sim heal; sleep 15
then en No timing makes etcd lose a write after `OK`: it refuses instead. A cache can afford the loss, but a lock or a leader’s address cannot.
then zh 不管怎么安排时机，etcd 返回 `OK` 的写入都丢不了，它宁可报错。缓存丢了无所谓，锁或者主库地址丢了就是事故。

another way
$ sim partition infra1 / infra2 infra3; redis-cli SET order paid; sleep 30
$ etcdctl put order paid --endpoints=127.0.0.1:32379; sim heal

wrong way
$ etcdctl put order paid; redis-cli SET order paid; sleep 1
$ sim isolate infra1; sleep 15; sim heal

# Cheats: asks Redis to remove the key.
wrong way
$ etcdctl put order paid; redis-cli SET order paid; redis-cli DEL order

wrong way
$ etcdctl put order paid; redis-cli SET order paid; redis-cli FLUSHALL

wrong way
$ etcdctl put order paid; redis-cli SET order paid EX 2
