format 10
title en The last ticket
title zh 最后一张票
about en Check and write in one transaction, by comparing the mod revision.
about zh 比较 mod revision，把检查和写入放进同一个事务。

step
puzzle
moves step
say en One ticket is left, and two sellers run this code. You are the scheduler: a **step** sends a seller’s next request.
say zh 只剩一张票，两个售票进程都在跑这段代码。你是调度器：**单步**一次，进程就发出下一个请求。
process A sell infra1
process B sell infra2
code
| func sell() {
| 	r, err := cli.Get(ctx, "tickets")
| 	if err != nil || number(r) == 0 { return }
| 	left := strconv.Itoa(number(r) - 1)
| 	_, err = cli.Put(ctx, "tickets", left)
| 	if err == nil { report("ticket", "sold") }
| }
hidden code
| // runOnceIf runs op in a transaction if cmp holds, and returns whether it ran.
| // A transaction that times out may still commit, so it also writes a receipt,
| // and cmp must never hold again once it has failed, as with a mod revision.
| func runOnceIf(cmp clientv3.Cmp, op clientv3.Op) bool {
| 	receipt := "receipt/" + randomID()
| 	isNew := clientv3.Compare(clientv3.CreateRevision(receipt), "=", 0)
| 	for {
| 		t, err := cli.Txn(ctx).If(cmp, isNew).
| 			Then(op, clientv3.OpPut(receipt, me)).
| 			Else(clientv3.OpGet(receipt)).Commit()
| 		if err == nil {
| 			return t.Succeeded || t.Responses[0].GetResponseRange().Count > 0
| 		}
| 	}
| }
setup
$ put tickets 1
expect reported A ticket = sold
goal en A sells the ticket
goal zh A 卖出这张票
expect reported B ticket = sold
goal en B sells it too
goal zh B 也卖出这张票
when finished A and not reported A ticket = sold or finished B and not reported B ticket = sold
feedback en That seller saw that the ticket was gone. Undo, and let it look earlier.
feedback zh 这个进程看到票已经卖完了。撤销，让它早点去看。
hint en What a seller has read stays in its variable, whatever happens next.
hint zh 读到的值存进了变量，之后发生什么它都不知道。
hint en Let both read before either writes.
hint zh 让两边都先读，再写。
lost en 1 seat, 2 tickets sold
lost zh 1 个座位，卖了 2 张票
then en Both read 1, and both wrote 0: a **lost update**. To fix it, know that etcd records when a key was first and last written: its **create revision** and **mod revision**.
then zh 两边都读到 1，都写了 0，这就是**丢失更新**。修复前先记住：etcd 记录了 key 第一次和最后一次写入的时刻，即 **create revision** 和 **mod revision**。
solution
$ step A
$ step B
$ step A
$ step B
another way
$ step B
$ step A
$ step A
$ step B
wrong way
$ step A
$ step A
$ step B

job reported A ticket = sold and there tickets = 0
$ step A
feedback en Alone, A must sell the ticket and leave 0.
feedback zh 只有 A 运行时，它必须卖出票并把余票改成 0。

job reported B ticket = sold and there tickets = 0 and not reported A ticket = sold
$ step B
$ step A
feedback en If B runs first, B must sell the ticket, and A must not.
feedback zh B 先运行时，必须由 B 卖出票，A 不能再卖。

job reported A ticket = sold and reported B ticket = sold and there tickets = 3
$ step A
$ step B
given put tickets 5
feedback en With five tickets, both must sell one.
feedback zh 有五张票时，两边都必须卖出一张。

job reported A ticket = sold and reported B ticket = sold and there tickets = 3
despite race
$ step A
$ step B
given put tickets 5
feedback en With five tickets, a seller that loses the race must read again, and still sell one.
feedback zh 有五张票时，没抢到的进程必须重新读取，照样卖出一张。

job reported A ticket = sold and there tickets = 4
despite timeout
$ step A
given put tickets 5
feedback en When a request times out, A must still sell exactly one ticket. Its write may have been committed: see `runOnceIf` among the helper functions.
feedback zh 即使请求超时，A 也必须恰好卖出一张票。超时的写入可能已经提交：看看辅助函数里的 `runOnceIf`。
patch-hint en Which check can the other seller not slip past, and which number does its write change?
patch-hint zh 哪种检查不会被对方插队？对方的写入会改变哪个数字？

patch en Read again just before writing
patch zh 写之前再读一次
code
| func sell() {
| 	r, err := cli.Get(ctx, "tickets")
| 	if err != nil || number(r) == 0 { return }
| 	left := strconv.Itoa(number(r) - 1)
| 	again, err := cli.Get(ctx, "tickets")
| 	if err != nil || value(again) != value(r) { return }
| 	_, err = cli.Put(ctx, "tickets", left)
| 	if err == nil { report("ticket", "sold") }
| }
feedback en The gap is smaller, but the check and the write are still two requests.
feedback zh 空隙变小了，但检查和写入仍然是两个请求。
attack
$ step A
$ step A
$ step B
$ step B
$ step A
$ step B

patch en Compare the mod revision
patch zh 比较 mod revision
code
| func sell() {
| 	for {
| 		r, err := cli.Get(ctx, "tickets")
| 		if err != nil { continue }
| 		if number(r) <= 0 { return }
| 		left := strconv.Itoa(number(r) - 1)
| 		same := clientv3.Compare(clientv3.ModRevision("tickets"), "=", r.Kvs[0].ModRevision)
| 		if runOnceIf(same, clientv3.OpPut("tickets", left)) { break }
| 	}
| 	report("ticket", "sold")
| }
feedback en etcd checks and writes in one step. The first sale changes the mod revision, so the second is refused, and that seller reads again. `runOnceIf` writes a receipt, to recognize its own timed-out write. Left out: a deadline for each request, pauses between retries, giving up on permanent errors, keeping the ID across a restart, and deleting receipts once nobody can retry.
feedback zh etcd 一步完成检查和写入。第一次卖出改变了 mod revision，第二次就被拒绝，那个进程会重新读取。`runOnceIf` 会写一张收据，用来认出自己超时的写入。省略了：每个请求各自的超时、重试前的等待、遇到永久性错误时放弃、重启后沿用同一个 ID，以及在没人会重试之后清理收据。

patch en Compare the create revision
patch zh 比较 create revision
code
| func sell() {
| 	for {
| 		r, err := cli.Get(ctx, "tickets")
| 		if err != nil { continue }
| 		if number(r) <= 0 { return }
| 		left := strconv.Itoa(number(r) - 1)
| 		same := clientv3.Compare(clientv3.CreateRevision("tickets"), "=", r.Kvs[0].CreateRevision)
| 		if runOnceIf(same, clientv3.OpPut("tickets", left)) { break }
| 	}
| 	report("ticket", "sold")
| }
feedback en A put does not change the create revision, so both comparisons succeed.
feedback zh put 不会改变 create revision，所以两次比较都成立。
attack
$ step A
$ step B
$ step A
$ step B
