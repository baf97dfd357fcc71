format 10
title en The receipt
title zh 收据
about en Give each operation its own receipt, in the same transaction.
about zh 每个操作都要有自己的收据，并且和操作写在同一个事务里。

step
puzzle
moves step pause cut isolate crash wait
say en A and B each pay 10, once. This code is already patched against lost updates, and against retries. It passed review. Break it.
say zh A 和 B 各付一次 10 元。这段代码已修复丢失更新，也做了幂等，还通过了评审。攻破它。
process A pay infra1
process B pay infra2
code
| func pay() {
| 	for {
| 		cash, mod, last := read("cash", "last")
| 		if last == me { return }
| 		t, err := cli.Txn(ctx).
| 			If(clientv3.Compare(clientv3.ModRevision("cash"), "=", mod)).
| 			Then(put("cash", cash-10), put("last", me)).Commit()
| 		if err == nil && t.Succeeded { return }
| 	}
| }
hidden code
| // read gets both keys in one request, and retries until that succeeds.
| func read(amountKey, otherKey string) (amount int, mod int64, other string) {
| 	for {
| 		if r, err := cli.Get(ctx, "a", clientv3.WithFromKey()); err == nil {
| 			for _, kv := range r.Kvs {
| 				switch string(kv.Key) {
| 				case amountKey:
| 					amount, _ = strconv.Atoi(string(kv.Value))
| 					mod = kv.ModRevision
| 				case otherKey:
| 					other = string(kv.Value)
| 				}
| 			}
| 			return
| 		}
| 	}
| }
|
| func put(key string, value any) clientv3.Op { return clientv3.OpPut(key, fmt.Sprint(value)) }
setup
$ put cash 50
expect put cash = 20
goal en Two payments take 30: `cash` drops to 20
goal zh 两笔付款扣了 30：`cash` 变成 20
when finished A and finished B
feedback en Each paid once. Who could be left unsure whether it has paid?
feedback zh 两边都只付了一次。怎样让其中一个不知道自己付没付？
hint en Start as in “Two pizzas”: a payment that times out, but happens.
hint zh 先照“两份披萨”来：一笔超时了、却生效了的付款。
hint en A then finds its name in `last`, and stops. Unless it is no longer there.
hint zh 之后 A 会在 `last` 里看到自己的名字，于是停下。除非名字已经不在了。
lost en Charged twice
lost zh 重复扣款
then en It took a timeout and a race together. B’s payment overwrote the only proof of A’s.
then zh 超时加上竞争，缺一不可：B 的付款盖掉了 A 付过款的唯一证据。
solution
$ step A
$ isolate 1
$ step A
$ rejoin 1
$ step B
$ step B
$ step A
$ step A
wrong way
$ step A
$ step B
$ step A
$ step B
$ step B
$ step B
wrong way
$ step A
$ isolate 1
$ step A
$ rejoin 1
$ step A
$ step B
$ step B

job there cash = 70 and finished A and finished B
$ step A
$ step B
given put cash 90
feedback en One after the other, each must pay 10.
feedback zh 依次运行时，每个进程都必须付 10 元。

job there cash = 70 and finished A and finished B
despite timeout race
$ step A
$ step B
given put cash 90
feedback en Each must pay exactly 10, even if a request times out or the other pays in between.
feedback zh 即使请求超时，或者对方中途插进来付款，每个进程也必须恰好付 10 元。

job there cash = 50
despite rerun
$ step A
$ step B
given put cash 90
feedback en Run again, each must pay another 10. A receipt belongs to a payment, not to a payer: try `randomID()`.
feedback zh 再运行一次，每个进程都必须再付 10 元。收据属于某一笔付款，而不是付款人：试试 `randomID()`。
patch-hint en What can A look at later that B cannot change?
patch-hint zh 有什么东西是 A 事后能查、B 又改不了的？

patch en After a timeout, resend the same transaction
patch zh 超时后原样重发事务
code
| func pay() {
| 	for {
| 		cash, mod, last := read("cash", "last")
| 		if last == me { return }
| 	resend:
| 		t, err := cli.Txn(ctx).
| 			If(clientv3.Compare(clientv3.ModRevision("cash"), "=", mod)).
| 			Then(put("cash", cash-10), put("last", me)).Commit()
| 		if err != nil { goto resend }
| 		if err == nil && t.Succeeded { return }
| 	}
| }
feedback en The resent transaction is refused, but A cannot tell whether B caused that, or its own first attempt.
feedback zh 重发的事务被拒绝了，但 A 分不清这是 B 造成的，还是自己的第一次尝试造成的。
attack
$ step A
$ isolate 1
$ step A
$ rejoin 1
$ step B
$ step B
$ step A
$ step A
$ step A

patch en Give each payment its own key
patch zh 每笔付款用自己的 key
code
| func pay() {
| 	receipt := "paid/" + me + "/" + randomID()
| 	for {
| 		cash, mod, last := read("cash", receipt)
| 		if last == me { return }
| 		t, err := cli.Txn(ctx).
| 			If(clientv3.Compare(clientv3.ModRevision("cash"), "=", mod)).
| 			Then(put("cash", cash-10), put(receipt, me)).Commit()
| 		if err == nil && t.Succeeded { return }
| 	}
| }
feedback en The receipt is written with the payment, and no other payment overwrites it, not even A’s next one. A finds it, and stops. Left out: a deadline for each request, pauses between retries, giving up on permanent errors, checking the balance, keeping the ID across a restart, deleting receipts once nobody can retry, and reading only the two keys, in one transaction.
feedback zh 收据和付款一起写入，其他付款（包括 A 的下一笔）都不会覆盖它。A 查到收据，就停下了。省略了：每个请求各自的超时、重试前的等待、遇到永久性错误时放弃、检查余额、重启后沿用同一个 ID、在没人会重试之后清理收据，以及在一个事务里只读取这两个 key。

patch en Also check the expected balance
patch zh 再核对一下预期余额
code
| func pay() {
| 	expected := -1
| 	for {
| 		cash, mod, last := read("cash", "last")
| 		if last == me || cash == expected { return }
| 		t, err := cli.Txn(ctx).
| 			If(clientv3.Compare(clientv3.ModRevision("cash"), "=", mod)).
| 			Then(put("cash", cash-10), put("last", me)).Commit()
| 		if err == nil && t.Succeeded { return }
| 		if err != nil { expected = cash - 10 }
| 	}
| }
feedback en B’s payment changes the balance too, so it proves nothing about A’s.
feedback zh B 的付款也会改变余额，余额证明不了 A 付没付。
attack
$ step A
$ isolate 1
$ step A
$ rejoin 1
$ step B
$ step B
$ step A
$ step A
