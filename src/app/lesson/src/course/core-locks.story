format 4
title en How do I build a lock?
title zh 怎样实现一把锁？
about en Let one worker act at a time
about zh 同一时刻只让一个进程干活
keywords SET NX, mutex, 互斥, 加锁
recap en A lock is a key with a lease, created only if it does not exist.
recap zh 锁就是一个带租约的 key，不存在时才能创建。
recap en A paused holder can lose its lock without knowing.
recap zh 持锁者一卡顿，就可能丢了锁还不自知。
recap en Compare the lock’s create revision in every write that it protects.
recap zh 受锁保护的每次写入，都要比较锁的 create revision。

step
title en Take the lock
title zh 加锁
show store
say en A lock is a key that only one worker gets to create, as with Redis’s `SET NX`. `create` compares a key’s `CreateRevision`, which is 0 if the key does not exist.
say zh 谁先创建出这个 key，谁就拿到锁，和 Redis 的 `SET NX` 一个思路。`create` 比较的是 `CreateRevision`，key 不存在时它是 0。
$ etcdctl lease grant 10
$ etcdctl txn <<EOF
| create("lock") = "0"
|
| put lock ann --lease=$LEASE
|
|
| EOF
expect put lock = ann leased
then en The worker Ann holds the lock, since revision {r2}. Anyone else would now get `FAILURE`. To unlock, Ann would end its lease with `lease revoke`. If Ann crashes, the lease expires.
then zh 进程 Ann 在 revision {r2} 拿到了锁，别人再抢只会得到 `FAILURE`。解锁时用 `lease revoke` 撤销租约；万一 Ann 崩溃，租约也会自己到期。
highlight key lock

step
title en A long pause
title zh 一次长时间卡顿
show store
say en Ann freezes for 12 seconds. Bob takes the lock and writes `report`. Then Ann wakes up, and sends a put of its own.
say zh Ann 卡了 12 秒。Bob 抢到锁，写了 `report`。随后 Ann 醒过来，也去写 `report`。
ask en What happens to Ann’s put?
ask zh Ann 的这条 put 会怎样？
choice en It replaces Bob’s report
choice zh 覆盖 Bob 写的内容
holds put report = by-ann
choice en It fails on the expired lease
choice zh 因为租约过期而失败
feedback en The lease belonged to the key `lock`, not to the worker or its connection.
feedback zh 租约绑的是 `lock` 这个 key，和进程、连接都没关系。
choice en It waits for Bob to unlock
choice zh 阻塞到 Bob 释放锁
feedback en A lock stops only those who ask for it.
feedback zh 锁只拦得住来抢锁的人。
$ sleep 12; etcdctl lease grant 600
$ etcdctl txn <<EOF
| create("lock") = "0"
|
| put lock bob --lease=$LEASE
| put report by-bob
|
|
| EOF
$ etcdctl put report by-ann
expect put lock = bob
expect put report = by-ann
then en etcd does not know that `lock` protects `report`. Reading `lock` first would not help: Ann could freeze right after that read.
then zh etcd 并不知道 `lock` 是用来保护 `report` 的。写之前先读一下锁也没用，Ann 可能刚读完就卡住。
highlight value report

step
title en Check while you write
title zh 写入时一并检查
show store terminal
say en The check and the write must be one transaction. Ann remembers that it created the lock at revision {r2}. That number is its **fencing token**.
say zh 检查和写入必须放进同一个事务。Ann 记得自己是在 revision {r2} 创建的锁，这个数叫 **fencing token**。
$ etcdctl txn <<EOF
| create("lock") = "{r2}"
|
| put report late
|
|
| EOF
expect unmet lock
then en The late write is rejected. Revisions never repeat, so every holder has a different token.
then zh 迟到的写入被挡住了。revision 不会重复，每次加锁得到的 token 都不一样。
then en Go’s `concurrency.Mutex` is a ready-made lock with keys of its own, but this check is still your job.
then zh Go 的 `concurrency.Mutex` 是现成的锁（用的是它自己的 key），但这步检查还得自己做。
highlight output "FAILURE"

step
task
title en Take over safely
title zh 安全接手
show store terminal
say en You are Cy. Bob holds `lock`, but has stopped responding. Get the lock without deleting or overwriting it. Then, in a separate command, write any value to `report`.
say zh 你是Cy。Bob 拿着 `lock`，却没了动静。不删、不覆盖它的锁，设法拿到锁，再另用一条命令往 `report` 里随便写个值。
setup
$ etcdctl lease grant 5 && etcdctl put lock bob --lease=${LEASE}
expect expired lock
goal en Bob’s lock ends by itself
goal zh Bob 的锁自行释放
expect leased lock and guarded lock by lock create mod version
goal en You hold `lock`, and a crash would free it
goal zh 你拿到 `lock`，崩溃了也能自动释放
expect there report and guarded report by lock create mod lease and ordered lock report and not together lock report
goal en `report` is written only if the lock is yours
goal zh 仅在仍持有锁时写入 `report`
keep not blind lock
feedback en You changed `lock` without checking that it was free, so two workers could both hold it.
feedback zh 没确认锁是否空闲就改了 `lock`，可能出现两个持锁者。
when changed lock and not expired lock
feedback en You took Bob’s lock away while Bob could still be working.
feedback zh Bob 可能还在干活，你却把它的锁抢走了。
when there lock and not leased lock
feedback en Your lock has no lease, so it would stay forever if you crashed.
feedback zh 你的锁没绑租约，一旦崩溃就永远释放不了。
when together lock report
feedback en A real report takes time to prepare, so write it after taking the lock, with your token.
feedback zh 真正干活是要花时间的，请先加锁，之后再凭 token 写 `report`。
when guarded report by lock value version
feedback en That comparison would also pass for a later lock with the same name, so use a number that never repeats.
feedback zh 以后再有同名进程加锁，这个条件照样成立，要比较一个不会重复的数。
when there report
feedback en `report` was written without proof that you hold the lock.
feedback zh 写 `report` 时，没有证明锁在你手里。
when logged "*put lock/*" and not changed lock
feedback en `etcdctl lock` uses other keys, under `lock/`, so it does not exclude Bob.
feedback zh `etcdctl lock` 用的是 `lock/` 下面的 key，和 Bob 的锁互不相干。
when unmet lock and not changed lock
feedback en The lock is still Bob’s, and its lease runs down only while time passes.
feedback zh 锁还在 Bob 手里，时间不走，它的租约就不会到期。
hint en Wait for Bob’s lease to expire. Then you need a lease of your own.
hint zh 先等 Bob 的租约到期，再申请一个自己的租约。
hint en Take the lock as in step 1. Find its `CreateRevision`, and write as in step 3.
hint zh 照第 1 步加锁，查出锁的 `CreateRevision`，再照第 3 步写入。
solution
$ sleep 6; etcdctl lease grant 60
$ etcdctl txn <<EOF
| create("lock") = "0"
|
| put lock cy --lease=$LEASE
|
|
| EOF
$ etcdctl txn <<EOF
| create("lock") = "4"
|
| put report by-cy
|
|
| EOF
then en That took a lease, a transaction and a revision. A system outside etcd needs the token too, and must reject older ones itself.
then zh 租约、事务、revision 都用上了。如果要写的是 etcd 之外的系统，就把 token 带过去，由对方拒绝旧的 token。

another way
$ sleep 9; etcdctl lease grant 30
$ etcdctl txn <<EOF
| version("lock") = "0"
|
| put lock me --lease=$LEASE
| put other 1
|
|
| EOF
$ etcdctl txn <<EOF
| mod("lock") = "4"
|
| put report done
|
|
| EOF

wrong way
$ sleep 6; etcdctl lease grant 60
$ etcdctl txn <<EOF
| create("lock") = "0"
|
| put lock cy --lease=$LEASE
|
|
| EOF
$ etcdctl put report by-cy

# Cheats: writes with Bob's token, at once or before taking the lock.
wrong way
$ etcdctl txn <<EOF
| create("lock") = "2"
|
| put report by-cy
|
|
| EOF

wrong way
$ etcdctl txn <<EOF
| create("lock") = "2"
|
| put report by-cy
|
|
| EOF
$ sleep 6; etcdctl lease grant 60
$ etcdctl txn <<EOF
| create("lock") = "0"
|
| put lock cy --lease=$LEASE
|
|
| EOF
