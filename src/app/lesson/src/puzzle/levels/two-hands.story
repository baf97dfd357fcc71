format 10
title en Two hands on the lock
title zh 一锁二主
about en A lock can expire at any moment, so the write itself must check it.
about zh 锁随时可能过期，必须由写入本身来校验。

step
puzzle
moves step pause cut crash wait
say en The lock is a key on a 10-second lease, which its holder renews in the background. Each worker even checks it again before writing.
say zh 锁是一个关联了 10 秒租约的 key，持有者在后台自动续约。写入之前，进程还会再检查一次。
process A save infra2
process B save infra3
code
| func save() {
| 	if !tryLock("lock") { return }
| 	r, err := cli.Get(ctx, "lock")
| 	if err != nil || value(r) != me { return }
| 	cli.Put(ctx, "file", me)
| 	unlock()
| }
hidden code
| // These globals allow only one goroutine to take locks.
| var session *concurrency.Session
|
| // lockRevision is the create revision of the lock that tryLock took last.
| var lockRevision int64
|
| // tryLock creates the key, with this process's name and lease, unless it exists.
| // Call unlock even if it fails: after a timeout, the key may have been created.
| func tryLock(key string) bool {
| 	var err error
| 	if session, err = concurrency.NewSession(cli, concurrency.WithTTL(10)); err != nil {
| 		return false
| 	}
| 	free := clientv3.Compare(clientv3.CreateRevision(key), "=", 0)
| 	t, err := cli.Txn(ctx).If(free).Then(clientv3.OpPut(key, me, clientv3.WithLease(session.Lease()))).Commit()
| 	if err != nil || !t.Succeeded {
| 		return false
| 	}
| 	lockRevision = t.Header.Revision
| 	return true
| }
|
| // unlock ends the session, and with it any lock that the session holds.
| func unlock() {
| 	if session == nil {
| 		return
| 	}
| 	select {
| 	case <-session.Done(): // Renewals have stopped, so the lease expires.
| 	default:
| 		session.Close()
| 	}
| }
expect put lock = A and put lock = B
goal en Each worker has taken the lock
goal zh 两个进程都拿到过锁
expect trespassed file lock
goal en One writes while the other holds it
goal zh 一个持锁时，另一个写了文件
when finished A or finished B
feedback en A worker has finished or given up, and no harm was done. Undo: both must believe that they hold the lock.
feedback zh 有个进程已经结束或放弃，什么事也没出。撤销：要让两边都以为锁是自己的。
hint en Waiting alone does nothing: the lease is renewed. What would stop the renewals?
hint zh 光等没用，租约会自动续。怎样才能让续约停下？
hint en Let A pass its check, then pause it, as a long garbage collection would.
hint zh 让 A 通过检查，再暂停它，就像一次很长的 GC。
lost en 1 lock, 2 owners
lost zh 1 把锁，2 个主人
then en The check was true when it was made. Then the lease expired, and the worker went on as if no time had passed.
then zh 检查的那一刻锁确实还在。可随后租约过期，进程却浑然不觉地继续往下写。
solution
$ step A
$ step A
$ pause A
$ wait
$ step B
$ resume A
$ step A
wrong way
$ step A
$ step A
$ wait
$ step B
$ step A
wrong way
$ step A
$ pause A
$ wait
$ step B
$ resume A
$ step A
wrong way
$ step A
$ step A
$ step A
$ step B
$ step B
$ step B

job put file = A and there file = B and put lock = A and not there lock
$ step A
$ step B
feedback en One after the other, each worker must lock, write and unlock.
feedback zh 依次运行时，每个进程都必须加锁、写入、解锁。

job put file = A and put file = B and not there lock
despite timeout
$ step A
$ step B
feedback en When a request times out, each worker must try again until it has written, and must unlock after every attempt.
feedback zh 请求超时后，每个进程都必须重试到写入成功为止，而且每次尝试之后都要解锁。
patch-hint en You can pause a worker between any two requests. When A wakes up, does a lock exist?
patch-hint zh 你可以在任意两个请求之间暂停进程。A 醒来时，锁这个 key 存在吗？

patch en Write only if the lock has not expired
patch zh 锁没过期才写
code
| func save() {
| 	for saved := false; !saved; unlock() {
| 		if !tryLock("lock") { continue }
| 		r, err := cli.Get(ctx, "lock")
| 		if err != nil || value(r) != me { continue }
| 		held := clientv3.Compare(clientv3.CreateRevision("lock"), ">", 0)
| 		t, err := cli.Txn(ctx).If(held).Then(clientv3.OpPut("file", me)).Commit()
| 		saved = err == nil && t.Succeeded
| 	}
| }
feedback en A lock exists, but it is the other worker’s.
feedback zh 锁确实存在，可那是对方的锁。
attack
$ step A
$ step A
$ pause A
$ wait
$ step B
$ resume A
$ step A

patch en Send the lock’s revision with the write
patch zh 写入时带上锁的 revision
code
| func save() {
| 	for saved := false; !saved; unlock() {
| 		if !tryLock("lock") { continue }
| 		r, err := cli.Get(ctx, "lock")
| 		if err != nil || value(r) != me { continue }
| 		held := clientv3.Compare(clientv3.CreateRevision("lock"), "=", lockRevision)
| 		t, err := cli.Txn(ctx).If(held).Then(clientv3.OpPut("file", me)).Commit()
| 		saved = err == nil && t.Succeeded
| 	}
| }
feedback en The revision that took the lock is a **fencing token**: a new lock has a new one, so etcd refuses the old holder’s write. Every path unlocks, because a `tryLock` that timed out may still get the lock. A timed-out write is repeated, so it must be safe to repeat. Left out: a deadline for each request, pauses between retries, giving up on permanent errors, and a session for each goroutine instead of globals.
feedback zh 加锁时的 revision 就是 **fencing token**：新锁有新的 revision，旧持有者的写入会被 etcd 拒绝。每条路径都要解锁，因为超时的 `tryLock` 仍可能拿到锁。超时的写入会重做，所以它必须可以安全地重复。省略了：每个请求各自的超时、重试前的等待、遇到永久性错误时放弃，以及让每个 goroutine 使用自己的 session 而不是全局变量。

patch en Renew the lease, and check again
patch zh 先续约，再检查一次
code
| func save() {
| 	if !tryLock("lock") { return }
| 	r, err := cli.Get(ctx, "lock")
| 	if err != nil || value(r) != me { return }
| 	session.Client().KeepAliveOnce(ctx, session.Lease())
| 	if r, err = cli.Get(ctx, "lock"); err != nil || value(r) != me { return }
| 	cli.Put(ctx, "file", me)
| 	unlock()
| }
feedback en However late the last check is, a pause can come right after it.
feedback zh 最后一次检查不管多晚，暂停都可能紧跟在它后面。
attack
$ step A
$ step A
$ step A
$ pause A
$ wait
$ step B
$ resume A
$ step A
