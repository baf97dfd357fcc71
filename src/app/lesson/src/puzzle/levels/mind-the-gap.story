format 10
title en Mind the gap
title zh 空窗期
about en Watch from the revision after your read.
about zh 从读取时的下一个 revision 开始监听。

step
puzzle
moves step
say en A reads the price, and then watches it to stay current. B raises it twice. Leave A showing a wrong price forever.
say zh A 先读价格，再靠监听保持最新；B 会涨两次价。让 A 永远显示错误的价格。
process A follow infra1
process B raise infra1
code
| func follow() {
| 	r, err := cli.Get(ctx, "price")
| 	if err != nil { return }
| 	report("price", value(r))
| 	showEvents(cli.Watch(ctx, "price"))
| }
other code
| func raise() {
| 	cli.Put(ctx, "price", "20")
| 	cli.Put(ctx, "price", "30")
| }
hidden code
| // showEvents reports each new price. It returns when the watch ends, as after a compaction.
| func showEvents(watch clientv3.WatchChan) {
| 	for resp := range watch {
| 		for _, event := range resp.Events {
| 			report("price", string(event.Kv.Value))
| 		}
| 	}
| }
setup
$ put price 10
expect finished B
goal en The price is 30
goal zh 价格已涨到 30
expect listening A and not reported A price = 30
goal en A waits for events, and shows another price
goal zh A 在等事件，显示的却不是 30
when listening A and not finished B or reported A price = 30
feedback en A’s watch is open, or A has seen 30, so it will end up right. Undo, and find the moment when it is not looking.
feedback zh A 已经开始监听，或者已经看到了 30，最后一定是对的。撤销，找它没在看的那一刻。
hint en A watch without a revision starts now.
hint zh 不指定 revision 的监听从“现在”开始。
hint en B’s last write must fall between A’s two requests.
hint zh B 的最后一次写入要落在 A 的两个请求之间。
lost en The wrong price, forever
lost zh 价格永远是错的
then en The last write came after the read and before the watch. Nothing will ever tell A. Every response has the store’s current revision in its `Header`.
then zh 最后一次写入发生在读之后、监听之前，A 永远不会知道。提示：每个响应的 `Header` 里都有存储当前的 revision。
solution
$ step B
$ step A
$ step B
$ step A
wrong way
$ step A
$ step B
$ step A
$ step B
wrong way
$ step B
$ step B
$ step A
$ step A

job reported A price = 7
$ step A
given put price 7
feedback en A must show the current price.
feedback zh A 必须显示当前价格。

job reported A price = 30 and listening A
$ step A
$ step B
feedback en A must keep following the price.
feedback zh A 必须持续跟踪价格变化。

job reported A price = 30 and listening A
despite timeout compaction
$ step A
$ step B
feedback en A must start over when its read times out, or when a compaction ends its watch.
feedback zh 读请求超时，或者监听因压缩而结束时，A 必须从头再来。
patch-hint en The read and the watch must meet at exactly one revision. `preempt()` marks a place where you can switch goroutines.
patch-hint zh 读和监听必须正好在同一个 revision 接上。`preempt()` 表示你可以在这里切换 goroutine。

patch en Watch first, then read
patch zh 先监听，再读
code
| func follow() {
| 	go showEvents(cli.Watch(ctx, "price"))
| 	r, err := cli.Get(ctx, "price")
| 	if err != nil { return }
| 	preempt()
| 	report("price", value(r))
| 	select {}
| }
feedback en No event is missed, but the read’s older price can overwrite a newer event.
feedback zh 事件一个没漏，但读到的旧价格可能盖掉更新的事件。
attack
$ step A
$ step A
$ step B
$ step B
$ step A

patch en Watch from the newest revision
patch zh 从最新的 revision 开始监听
code
| func follow() {
| 	for {
| 		r, err := cli.Get(ctx, "price")
| 		if err != nil { continue }
| 		report("price", value(r))
| 		now, err := cli.Get(ctx, "price")
| 		if err != nil { continue }
| 		showEvents(cli.Watch(ctx, "price", clientv3.WithRev(now.Header.Revision+1)))
| 	}
| }
feedback en The revision comes from a later response than the price, so the gap has only moved.
feedback zh revision 和价格来自两个不同的响应，空隙只是挪了个位置。
attack
$ step A
$ step B
$ step B
$ step A
$ step A

patch en Watch from the read’s revision
patch zh 从读取时的 revision 开始监听
code
| func follow() {
| 	for {
| 		r, err := cli.Get(ctx, "price")
| 		if err != nil { continue }
| 		report("price", value(r))
| 		showEvents(cli.Watch(ctx, "price", clientv3.WithRev(r.Header.Revision+1)))
| 	}
| }
feedback en However late the watch opens, etcd replays what happened after the read. If that has been compacted, the watch ends, and A reads again. Left out: a deadline for the read, pauses between retries, stopping when `ctx` ends, and `WithRequireLeader` and `DialKeepAliveTime`, without which a cut-off or frozen member stays silent.
feedback zh 不管监听开得多晚，etcd 都会补发读取之后的变化。如果那段历史已被压缩，监听就会结束，A 再重新读取。省略了：读请求的超时、重试前的等待、`ctx` 结束时退出，以及 `WithRequireLeader` 和 `DialKeepAliveTime`（不加的话，被隔离或冻结的成员会一直沉默）。
