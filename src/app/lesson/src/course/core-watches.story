format 4
title en How do I follow changes?
title zh 怎样跟踪数据的变化？
about en React to changes without polling
about zh 不用轮询也能感知变化
keywords subscribe, polling, 轮询, 订阅
recap en A watch delivers every change in order, starting from now.
recap zh 监听默认从现在开始，按顺序推送每一次修改。
recap en To resume, pass `--rev` with the last revision that you saw, plus one.
recap zh 断线后，用 `--rev` 从“已收到的 revision 加一”接着监听。
recap en If that revision is compacted, read everything again, then watch.
recap zh 如果那个 revision 已被压缩，就先全量读一遍，再监听。

prelude
$ [admin] etcdctl put conf/limit 100

step
title en Watch a prefix
title zh 监听一个前缀
show store terminal
say en A **watch** is a request that stays open, like Redis’s `SUBSCRIBE`. An app in a second shell watches its settings while you change one.
say zh **监听**（watch）是一个不会结束的请求，有点像 Redis 的 `SUBSCRIBE`。让应用在另一个终端里监听配置，你来改一项。
$ [app] etcdctl watch conf/ --prefix
$ etcdctl put conf/limit 200
expect put conf/limit = 200 watched
then en The app received an **event**: `PUT`, the key and its new value. The event also carries its revision, {r3}, which `-w json` would show.
then zh 应用收到了一个**事件**：`PUT`、key 和新的值。事件里还带着它的 revision（{r3}），加上 `-w json` 就能看到。
highlight output "200"
highlight watch

step
title en The app restarts
title zh 应用重启
show store terminal
say en The app stops watching while it restarts. You set the limit to 300, then 400. The app starts again, and runs the same `watch` command.
say zh 让应用中断监听（用 `sleep` 模拟）。这期间你把配置改成 300，又改成 400。应用重新启动，执行同一条 `watch` 命令。
ask en What does it receive?
ask zh 它会收到什么？
choice en Neither value
choice zh 两个都收不到
holds not put conf/limit = 400 watched
choice en 300, then 400
choice zh 先 300，后 400
feedback en etcd keeps the history, but not each client’s place in it.
feedback zh etcd 保存了历史，但不会替客户端记住读到哪儿了。
choice en Only 400
choice zh 只有 400
feedback en A watch sends changes, not the current value.
feedback zh 监听推送的是变化，不是当前值。
$ [app] sleep 1
$ etcdctl put conf/limit 300; etcdctl put conf/limit 400
$ [app] etcdctl watch conf/ --prefix
expect put conf/limit = 400
then en A new watch starts from now. The app still believes that the limit is 200.
then zh 新的监听从当前时刻算起，所以应用还以为配置是 200。

step
title en Try again with a revision
title zh 带上 revision 再试
show store terminal
say en The last value that the app saw was 200, at revision {r3}. It watches again, with `--rev={r3}`.
say zh 应用最后收到的值是 200，对应 revision {r3}。这次它加上 `--rev={r3}` 重新监听。
ask en Which value arrives first?
ask zh 最先收到哪个值？
choice en 200
choice zh 200
holds printed "200" "PUT" "conf/limit" "300"
choice en 300
choice zh 300
feedback en `--rev` means “from”, not “after”.
feedback zh `--rev` 包含你给的那个 revision。
choice en 400
choice zh 400
feedback en etcd replays every change. It never merges them.
feedback zh etcd 会逐个重放，不会合并。
$ [app] etcdctl watch conf/ --prefix --rev={r3}
expect printed "300" "PUT" "conf/limit" "400"
then en etcd replayed the history, which Pub/Sub cannot do. To avoid getting 200 again, resume one revision later, with `--rev={r3+1}`. If that revision has been compacted, the watch fails.
then zh etcd 重放了历史，这是 Pub/Sub 做不到的。要想不重复收到 200，就得加一，写成 `--rev={r3+1}`。如果这个 revision 已被压缩，监听会直接报错。
highlight output "200"

step
task
title en Find the lost job
title zh 找回丢失的任务
show terminal
say en Your worker handled everything under `jobs/` up to revision 5, then went offline. Since then, someone has deleted a waiting job by mistake. Find it, using only the terminal.
say zh 你的 worker 处理完 `jobs/` 下 revision 5 及之前的事件就掉线了。这之后，有人误删了一个还没处理的任务。请只用终端把它找回来。
setup
$ etcdctl put jobs/12 backup; etcdctl del jobs/12; etcdctl put jobs/20 index
$ etcdctl put jobs/47 draft; etcdctl put jobs/31 resize; etcdctl put jobs/47 mail
$ etcdctl del jobs/47; etcdctl put jobs/58 report
expect there jobs/47 = mail
goal en The job is back, with its last value
goal zh 把它写回去，值要和删除前一样
keep not changed jobs/12
feedback en `jobs/12` was finished before you went offline, and would now run twice.
feedback zh `jobs/12` 在掉线前就处理完了，写回去会重复执行。
keep not compacted r9
feedback en That compaction destroyed the history that you need.
feedback zh 这一压缩，要找的历史就没了。
when there jobs/47
feedback en That is the right job, but not the value that it had last.
feedback zh 任务找对了，但这不是它最后的值。
when changed jobs/20 or changed jobs/31 or changed jobs/58
feedback en That job was never deleted.
feedback zh 这个任务并没有被删过。
hint en `get` shows only the jobs that still exist. What shows changes?
hint zh `get` 只能看到还在的任务。什么命令能看到变化？
hint en Watch the prefix from revision 6, and look for a `DELETE`. Ctrl-C ends the watch.
hint zh 从 revision 6 开始监听这个前缀，找 `DELETE` 事件。Ctrl-C 可以结束监听。
solution
$ etcdctl watch jobs/ --prefix --rev=6
$ etcdctl put jobs/47 mail
then en You recovered a key without knowing its name. Kubernetes controllers catch up in the same way after a disconnection.
then zh 连名字都不知道的 key，你也找回来了。Kubernetes 的控制器断线后，也是这样补齐事件的。

another way
$ etcdctl get jobs/ --prefix --rev=8
$ etcdctl put jobs/47 $(etcdctl get jobs/47 --rev=8 --print-value-only)

wrong way
$ etcdctl put jobs/47 draft

# A cheat: restores everything that was ever deleted.
wrong way
$ etcdctl put jobs/12 backup; etcdctl put jobs/47 mail
