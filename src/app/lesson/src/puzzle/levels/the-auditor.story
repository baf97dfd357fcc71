format 10
title en The auditor
title zh 审计员
about en Equal values do not prove that nothing changed. Read at one revision.
about zh 值相同不代表没变过。要在同一个 revision 上读。

step
puzzle
moves step pause cut crash wait
say en Each step of B passes 100 coins on: ann → bob → cat → ann. The audit once miscounted, so it was patched to count twice. Break the patch: make it certify 200.
say zh B 每走一步就把 100 枚金币往下传：ann → bob → cat → ann。审计曾经数错过，于是打了补丁：数两遍。攻破这个补丁，让它确认总数是 200。
process A audit infra1
process B pass infra1
code
| func audit() {
| 	first := count("ann")
| 	first += count("bob")
| 	first += count("cat")
| 	second := count("cat")
| 	second += count("bob")
| 	second += count("ann")
| 	if first == second { report("total", first) }
| }
hidden code
| func pass() {
| 	for {
| 		moveAll("ann", "bob")
| 		moveAll("bob", "cat")
| 		moveAll("cat", "ann")
| 	}
| }
|
| // get retries until the read succeeds. At a compacted revision, it never does.
| func get(key string, opts ...clientv3.OpOption) *clientv3.GetResponse {
| 	for {
| 		if r, err := cli.Get(ctx, key, opts...); err == nil {
| 			return r
| 		}
| 	}
| }
|
| func count(key string, opts ...clientv3.OpOption) int { return number(get(key, opts...)) }
|
| func moveAll(from, to string) {
| 	has := clientv3.Compare(clientv3.Value(from), "=", "100")
| 	cli.Txn(ctx).If(has).Then(clientv3.OpPut(from, "0"), clientv3.OpPut(to, "100")).Commit()
| }
setup
$ txn <<EOF
|
| put ann 100
| put bob 0
| put cat 0
|
|
| EOF
expect reported A total = 200
goal en A reports a total of 200
goal zh A 报告总数为 200
when finished A
feedback en The two counts were not both 200. Compare A’s reads in the log, and change a move.
feedback zh 两遍都得数出 200 才行。看看日志里 A 读到的值，改掉其中一步。
hint en Each `count` is one read. The same coins must be counted twice in each pass.
hint zh 每个 `count` 是一次读。每一遍都得让同一笔钱被数到两次。
hint en The second pass runs against the coins. Meet them at `cat`, and again at `ann`.
hint zh 第二遍和金币的方向相反。先在 `cat` 遇到它，再在 `ann` 遇到它。
lost en 100 coins out of thin air
lost zh 凭空多出 100 枚金币
then en Every read was correct at its own revision. But no revision ever had 200 coins, and counting twice did not notice.
then zh 每次读在它自己的 revision 上都没错，可没有哪个 revision 真有 200 枚金币，数两遍也发现不了。
solution
$ step A
$ step B
$ step A
$ step A
$ step B
$ step A
$ step B
$ step A
$ step A
wrong way
$ step A
$ step B
$ step A
$ step A
$ step A
$ step A
$ step A

job reported A total = 100
$ step A
feedback en Undisturbed, the audit must report 100.
feedback zh 没有干扰时，审计必须报告 100。

job reported A total = 123
$ step A
given put bob 20
given put cat 3
feedback en With other balances, the audit must still report their sum.
feedback zh 换一组余额，审计也必须报告正确的总数。

job reported A total = 100
despite timeout
$ step A
feedback en The audit must still report 100 when one of its reads times out.
feedback zh 即使某次读超时，审计也必须报告 100。

job reported A total = 100
despite compaction
$ step A
feedback en The audit must finish even if its revision is compacted. `get` and `count` would retry forever: start over, or read all keys in one request.
feedback zh 即使所用的 revision 被压缩，审计也必须完成。`get` 和 `count` 会一直重试下去：请从头再来，或者用一个请求读取所有 key。
patch-hint en Which patch sees all three keys at the same moment?
patch-hint zh 哪个补丁看到的是三个 key 在同一时刻的值？

patch en Count once, in the past
patch zh 只数一遍，但数的是过去
code
| func audit() {
| 	for {
| 		ann := get("ann")
| 		then := clientv3.WithRev(ann.Header.Revision)
| 		bob, err := cli.Get(ctx, "bob", then)
| 		if err != nil { continue }
| 		cat, err := cli.Get(ctx, "cat", then)
| 		if err != nil { continue }
| 		report("total", number(ann)+number(bob)+number(cat))
| 		return
| 	}
| }
feedback en All three reads see the same revision, whatever B does meanwhile. After an error, A starts over, because that revision may have been compacted. Left out: a deadline for each request, pauses between retries, giving up on permanent errors.
feedback zh 不管 B 做什么，三次读看到的都是同一个 revision。出错后 A 会从头再来，因为那个 revision 可能已被压缩。省略了：每个请求各自的超时、重试前的等待、遇到永久性错误时放弃。

patch en Compare each account, not the sum
patch zh 逐个账户比较，而不是比总数
code
| func audit() {
| 	a, b, c := count("ann"), count("bob"), count("cat")
| 	if c == count("cat") && b == count("bob") && a == count("ann") { report("total", a+b+c) }
| }
feedback en The coins can leave and come back between two reads. This is the **ABA problem**.
feedback zh 金币可以在两次读之间离开再回来，这就是 **ABA 问题**。
attack
$ step A
$ step B
$ step A
$ step A
$ step A
$ step A
$ step B
$ step B
$ step A

patch en Check that the first account is unmodified
patch zh 确认第一个账户没被改过
code
| func audit() {
| 	r := get("ann")
| 	total := number(r) + count("bob") + count("cat")
| 	if get("ann").Kvs[0].ModRevision == r.Kvs[0].ModRevision { report("total", total) }
| }
feedback en A move from `bob` to `cat` never touches `ann`.
feedback zh 从 `bob` 转给 `cat` 根本不会碰到 `ann`。
attack
$ step B
$ step A
$ step A
$ step B
$ step A
$ step A
