format 5
title en Two hands on the lock
title zh 一锁二主
about en A lock can expire at any moment, so the write itself must check it.
about zh 锁随时可能过期，必须由写入本身来校验。

step
puzzle
moves step pause cut crash wait
say en The lock is a key on a 10-second lease, which its holder renews in the background. Each worker even checks it again before writing.
say zh 锁是一个绑定 10 秒租约的 key，持有者在后台自动续约。写入之前，进程还会再检查一次。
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
| var session *concurrency.Session
|
| // tryLock creates the key, with this process's name and lease, unless it exists.
| func tryLock(key string) bool {
| 	var err error
| 	if session, err = concurrency.NewSession(cli, concurrency.WithTTL(10)); err != nil {
| 		return false
| 	}
| 	free := clientv3.Compare(clientv3.CreateRevision(key), "=", 0)
| 	t, err := cli.Txn(ctx).If(free).Then(clientv3.OpPut(key, me, clientv3.WithLease(session.Lease()))).Commit()
| 	return err == nil && t.Succeeded
| }
|
| func unlock() {
| 	select {
| 	case <-session.Done(): // The lease has expired.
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
patch-hint en You can pause a worker between any two requests. When A wakes up, does a lock exist?
patch-hint zh 你可以在任意两个请求之间暂停进程。A 醒来时，锁这个 key 存在吗？

patch en Write only if the lock has not expired
patch zh 锁没过期才写
code
| func save() {
| 	if !tryLock("lock") { return }
| 	r, err := cli.Get(ctx, "lock")
| 	if err != nil || value(r) != me { return }
| 	held := clientv3.Compare(clientv3.CreateRevision("lock"), ">", 0)
| 	cli.Txn(ctx).If(held).Then(clientv3.OpPut("file", me)).Commit()
| 	unlock()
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
| 	if !tryLock("lock") { return }
| 	r, err := cli.Get(ctx, "lock")
| 	if err != nil || value(r) != me { return }
| 	held := clientv3.Compare(clientv3.CreateRevision("lock"), "=", r.Kvs[0].CreateRevision)
| 	cli.Txn(ctx).If(held).Then(clientv3.OpPut("file", me)).Commit()
| 	unlock()
| }
feedback en The revision is a **fencing token**: a new lock has a new one, so etcd refuses the old holder’s write.
feedback zh 这个 revision 就是 **fencing token**：新锁有新的 revision，旧持有者的写入会被 etcd 拒绝。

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
