format 4
title en What is a lease for?
title zh 租约有什么用？
about en Make keys clean up after themselves
about zh 让 key 自动清理
keywords EXPIRE, first lease, 租约入门
recap en A lease is one countdown for many keys. They expire in one revision.
recap zh 一个租约可以管多个 key，到期时它们在同一个 revision 里删除。
recap en Only a keep-alive restarts the countdown. A put does not.
recap zh 只有续约能重新计时，put 不行。
recap en A put without `--lease` detaches the key from its lease.
recap zh put 时不带 `--lease`，key 就脱离了租约。

step
title en Start a countdown
title zh 开始倒计时
show store
say en etcd has no `EXPIRE`. You create a countdown, called a **lease**, and attach keys to it. Its length in seconds is its **TTL**.
say zh etcd 没有 `EXPIRE`。你得先申请一个倒计时，叫**租约**（lease），再把 key 绑上去。倒计时的秒数就是 **TTL**。
say en `lease grant` prints the lease’s ID. Here, `$LEASE` stands for the newest ID.
say zh `lease grant` 会输出租约的 ID。在这里，可以用 `$LEASE` 代替最新的 ID。
$ etcdctl lease grant 20
$ etcdctl put web/addr host1 --lease=$LEASE
$ etcdctl put web/load 3 --lease=$LEASE
expect put web/addr leased
expect put web/load leased
then en A web server has announced itself with two keys. If the lease expires, etcd deletes them. Simulated time passes only while a command runs, so take your time.
then zh 一个 Web 服务用两个 key 完成了注册，租约一到期，etcd 就把它们删掉。模拟器只在命令运行时才走时间，不用着急。
highlight lease {lA}

step
title en Eight seconds later
title zh 八秒之后
show store terminal
say en After 8 of the 20 seconds, the server updates `web/load`, with the same lease.
say zh 20 秒过去了 8 秒，服务带着同一个租约更新了 `web/load`。
ask en How long do the two keys have left?
ask zh 两个 key 各还剩多久？
choice en Both about 12 s
choice zh 都是 12 秒左右
holds printed "*remaining(11s)" or printed "*remaining(10s)" or printed "*remaining(9s)"
choice en Both about 20 s
choice zh 都是 20 秒左右
feedback en A put uses the lease, but does not renew it.
feedback zh put 只是用到租约，并不会续约。
choice en One 12 s, the other 20 s
choice zh 一个 12 秒，一个 20 秒
feedback en Unlike in Redis, a key has no timer of its own.
feedback zh 和 Redis 不同，key 没有自己的计时器。
$ sleep 8; etcdctl put web/load 5 --lease=$LEASE
$ etcdctl lease timetolive $LEASE
expect put web/load = 5 leased
expect printed "*remaining(*"
then en Only a **keep-alive** restarts the countdown. A healthy service sends one every few seconds.
then zh 想重新计时，只能**续约**（keep-alive）。服务正常运行时，每隔几秒就会续约一次。
highlight output "remaining"

step
title en The server crashes
title zh 服务崩溃了
show store
say en The server sends one keep-alive, and updates `web/load` once more. Then it crashes.
say zh 服务续约了一次，又更新了一次 `web/load`，然后就崩溃了。
ask en Which keys exist 22 seconds later?
ask zh 22 秒后，还剩下哪些 key？
choice en Only `web/load`
choice zh 只剩 `web/load`
holds there web/load and not there web/addr
choice en Neither key
choice zh 一个都不剩
feedback en That is what the server intended, but look at its last put.
feedback zh 服务的本意是这样，可你再看看最后那条 put。
choice en Both keys
choice zh 两个都在
feedback en A keep-alive buys one more TTL, not forever.
feedback zh 续约一次只能再撑一个 TTL。
$ etcdctl lease keep-alive --once $LEASE; etcdctl put web/load 9
$ sleep 22
expect put web/load = 9
expect expired web/addr
then en The lease expired, and took `web/addr` with it. The last put had no `--lease`, which detached `web/load`: it stays until a put with a value and a lease attaches it again.
then zh 租约到期，`web/addr` 被删掉了。最后那条 put 没带 `--lease`，`web/load` 就此脱离租约，不会再过期，除非带上值和租约重新 put。
highlight deletion web/addr

step
task
title en Leave nothing behind
title zh 不留垃圾
show store
say en This service registered two keys that never expire. Make etcd remove both at the same moment, a few seconds from now. Don’t delete them yourself.
say zh 这个服务注册的两个 key 永远不会过期。请让 etcd 在几秒后把它们同时清掉，不许自己动手删。
setup
$ etcdctl put api/addr host2
$ etcdctl put api/load 7
expect put api/addr leased and put api/load leased
goal en Both keys get a lease
goal zh 两个 key 都绑上租约
expect expired api/addr api/load
goal en Both keys expire in one revision
goal zh 两个 key 在同一个 revision 过期
when expired api/addr or expired api/load
feedback en One key expired without the other, so they were not on the same lease.
feedback zh 两个 key 没有一起过期，说明绑的不是同一个租约。
when not there api/addr or not there api/load
feedback en You removed a key yourself, which a crashed service could not do.
feedback zh 这是你手动删的，服务真崩溃了可没人来删。
when changed api/addr and not leased api/addr or changed api/load and not leased api/load
feedback en That put had no `--lease`, so the key will not expire.
feedback zh 这条 put 没带 `--lease`，key 不会过期。
when leased api/load and leased api/addr
feedback en Wait a little longer: time passes only during a command, and etcd takes up to a second to notice an expiry.
feedback zh 再等一会儿：时间只在命令运行时才走，到期后 etcd 也要片刻才会清理。
hint en How many countdowns do you need? To attach a key, put it again, with its value.
hint zh 需要几个倒计时？想绑租约，得把 key 连同值重写一遍。
hint en Grant one short lease, put both keys again with `--lease=$LEASE`, and wait.
hint zh 申请一个短租约，带上 `--lease=$LEASE` 把两个 key 重写一遍，然后等它到期。
solution
$ etcdctl lease grant 5
$ etcdctl put api/addr host2 --lease=$LEASE
$ etcdctl put api/load 7 --lease=$LEASE
$ sleep 6
then en One lease, one revision: no client ever saw half a service.
then zh 同一个租约，同一个 revision，客户端不会看到不完整的注册信息。

another way
$ etcdctl lease grant 9
$ for key in load addr; do etcdctl put api/$key --ignore-value --lease=$LEASE; done

wrong way
$ etcdctl lease grant 5 && etcdctl put api/addr host2 --lease=${LEASE}
$ etcdctl lease grant 5 && etcdctl put api/load 7 --lease=${LEASE}

# A cheat: revoking a lease also deletes its keys in one revision.
wrong way
$ etcdctl lease grant 5
$ for key in addr load; do etcdctl put api/$key 1 --lease=$LEASE; done
$ etcdctl lease revoke $LEASE
