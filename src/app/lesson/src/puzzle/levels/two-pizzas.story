format 10
title en Two pizzas
title zh 两份披萨
about en A write that timed out may still happen, so make the retry the same write.
about zh 超时的写入仍可能生效，所以重试必须是同一次写入。

step
puzzle
moves step pause cut crash wait
say en The customer wants one pizza, and retries until etcd says OK. Get two delivered.
say zh 顾客只想要一份披萨，下单失败就重试，直到 etcd 回答 OK。让他收到两份。
process A order infra1
code
| func order() {
| 	for {
| 		key := "order/" + newID()
| 		_, err := cli.Put(ctx, key, "pizza")
| 		if err == nil { break }
| 	}
| 	report("ordered", 1)
| }
hidden code
| var lastID int
|
| func newID() string { lastID++; return strconv.Itoa(lastID) }
expect reported A ordered = 1
goal en A believes that it ordered once
goal zh A 以为只下了一单
expect keys order/ 2
goal en The store has two orders
goal zh 存储里有两个订单
when finished A
feedback en Only one order arrived. Undo: an attempt must fail for A, but stay in a log.
feedback zh 只到了一个订单。撤销：要让某次尝试在 A 看来失败了，却留在日志里。
hint en A timeout means only that no answer came.
hint zh 超时只说明没收到回答。
hint en Let the leader accept the write while it has no majority. Then give the majority back.
hint zh 让 Leader 在联系不到多数派时收下写入，然后把多数派还给它。
lost en 1 order, 2 pizzas
lost zh 下 1 单，来 2 份
then en The first order waited in the leader’s log, and was committed after A had given up on it. A timeout means “unknown”, not “failed”.
then zh 第一个订单悬在 Leader 的日志里，A 放弃之后它才提交。超时的意思是“不知道”，不是“失败了”。
solution
$ cut 1 2
$ cut 1 3
$ step A
$ heal 1 2
$ step A
wrong way
$ cut 1 2
$ step A
wrong way
$ cut 1 2
$ cut 1 3
$ step A
$ wait
$ heal 1 2
$ step A

job reported A ordered = 1 and keys order/ 1
$ step A
feedback en A must place its order.
feedback zh A 必须能下单。

job reported A ordered = 1 and keys order/ 1
$ cut 1 2
$ cut 1 3
$ wait
$ step A
$ heal 1 2
$ step A
feedback en A must keep trying until an outage is over.
feedback zh 遇到故障时，A 必须重试到恢复为止。

job reported A ordered = 1 and keys order/ 1 and not keys order/ 2 and not rewritten order/
despite timeout
$ step A
feedback en After a timeout, there must be one order, written once. A second write could reset an order that was already delivered.
feedback zh 超时之后，订单必须只有一个，而且只写入一次。再写一次，就可能把已送达的订单改回去。
patch-hint en Whatever A does about a timeout can time out too.
patch-hint zh A 为超时做的任何补救，本身也可能超时。

patch en Look for the order before retrying
patch zh 重试前先查一下订单
code
| func order() {
| 	for {
| 		key := "order/" + newID()
| 		_, err := cli.Put(ctx, key, "pizza")
| 		if err == nil { break }
| 		if r, err := cli.Get(ctx, key); err == nil && r.Count > 0 { break }
| 	}
| 	report("ordered", 1)
| }
feedback en The outage that hid the answer also makes the read fail.
feedback zh 让写入超时的那个故障，同样会让这次读失败。
attack
$ cut 1 2
$ cut 1 3
$ step A
$ step A
$ heal 1 2
$ step A

patch en Create the order only if it is new
patch zh 订单不存在才创建
code
| func order() {
| 	for {
| 		key := "order/" + newID()
| 		isNew := clientv3.Compare(clientv3.CreateRevision(key), "=", 0)
| 		_, err := cli.Txn(ctx).If(isNew).Then(clientv3.OpPut(key, "pizza")).Commit()
| 		if err == nil { break }
| 	}
| 	report("ordered", 1)
| }
feedback en Each attempt has a new ID, so each order is new.
feedback zh 每次尝试都用新的 ID，所以每个订单都是“新的”。
attack
$ cut 1 2
$ cut 1 3
$ step A
$ heal 1 2
$ step A

patch en Choose the ID once, and create the order only if it is new
patch zh 只生成一次 ID，订单不存在才创建
code
| func order() {
| 	key := "order/" + randomID()
| 	for {
| 		isNew := clientv3.Compare(clientv3.CreateRevision(key), "=", 0)
| 		_, err := cli.Txn(ctx).If(isNew).Then(clientv3.OpPut(key, "pizza")).Commit()
| 		if err == nil { break }
| 	}
| 	report("ordered", 1)
| }
feedback en Every attempt uses the same **idempotency key**, and only one can create it. A plain `Put` could reset an order that was already delivered. So could deleting finished orders too soon. Left out: a deadline for each request, pauses between retries, giving up on permanent errors, and keeping the ID across a restart.
feedback zh 每次尝试都用同一个**幂等键**，而且只有一次能创建成功。普通的 `Put` 可能把已送达的订单改回去；过早删除已完成的订单也一样。省略了：每个请求各自的超时、重试前的等待、遇到永久性错误时放弃，以及重启后沿用同一个 ID。
