format 4
title en How do I call etcd from Go?
title zh 怎样在 Go 里调用 etcd？
about en Write a client that copes with failures
about zh 写出经得起故障的客户端
keywords clientv3.New succeeds although etcd is down, New returns no error, Put hangs, Get hangs, blocks forever, DialTimeout does not work, context.WithTimeout, context deadline exceeded, connection refused, wrong endpoint, Go, Put 卡住, Put 阻塞, 一直阻塞, New 不报错, 连接不上, 连接超时, DialTimeout 不生效
recap en `clientv3.New` does not prove that etcd is reachable.
recap zh `clientv3.New` 成功，不代表连得上 etcd。
recap en Give every call a context with a deadline.
recap zh 每次调用都要带上有超时的 context。
recap en List every member in `Endpoints`.
recap zh `Endpoints` 里要写上所有成员。

step
title en A put in Go
title zh 用 Go 写入
show program store
program connect.go
say en `etcdctl` is built on the Go package **clientv3**. This program creates a client, and puts its argument in `color`. You can edit it.
say zh `etcdctl` 底层用的就是 Go 的 **clientv3** 包。这个程序创建一个客户端，把命令行参数写进 `color`。代码可以直接改。
highlight line "cli.Put("
$ go run connect.go red
expect put color = red
then en Everything that you have learned is a method: `Get`, `Delete`, `Grant`, `Watch` and `Txn`. Flags become options, such as `clientv3.WithPrefix()`.
then zh 前面学的操作都有对应的方法：`Get`、`Delete`、`Grant`、`Watch`、`Txn`。`--prefix` 之类则写成选项，比如 `clientv3.WithPrefix()`。

step
title en One member is down
title zh 一个成员宕机
show program cluster
program connect.go
say en The program’s `Endpoints` list has one address, that of infra1. Crash infra1, and run the program again.
say zh 程序的 `Endpoints` 里只有 infra1 的地址。让 infra1 宕机，再运行一次程序。
ask en What does the program do?
ask zh 程序会怎样？
choice en It hangs in `Put`
choice zh 卡在 `Put`
holds not put color = blue
choice en It fails in `New`
choice zh 在 `New` 报错
feedback en Many clients do, but this one does not wait for a connection.
feedback zh 很多客户端是这样，但 clientv3 不会等连接建好。
choice en It writes through infra2
choice zh 改连 infra2 写入
feedback en The cluster works, but the client cannot guess its other addresses.
feedback zh 集群确实还能用，但客户端猜不到其他地址。
$ sim kill infra1
$ go run connect.go blue & sleep 10
expect stopped infra1
expect printed "Put: OK, red" "New: OK"
then en `New` connects in the background, so it succeeded despite `DialTimeout`. `Put` waits as long as its context allows, and `context.Background()` never ends.
then zh `New` 在后台建连，设了 `DialTimeout` 也照样成功。`Put` 会一直等到 context 结束，而 `context.Background()` 永远不会结束。
highlight line "context.Background()"

step
title en Set a deadline
title zh 加上超时
show program cluster
program connect-fixed.go
say en This version gives the call two seconds.
say zh 这个版本最多等两秒。
highlight line "context.WithTimeout("
$ go run connect-fixed.go green
expect printed "*context deadline exceeded" "exit status 1"
then en Now the program fails instead of hanging. As you saw in the last lesson, this error alone never tells you whether the write happened.
then zh 程序不再卡死，而是报错退出。上一课讲过，光看这个错误，判断不了到底写没写进去。

step
task
title en Survive the crash
title zh 扛住宕机
show program cluster
program connect-fixed.go
say en infra1 is down. Two members are enough, yet the program fails. Edit it so that it works. The members listen on ports 2379, 22379 and 32379.
say zh infra1 宕机了，剩下两台明明够用，程序却还是报错。请改代码让它写入成功。三个成员的端口分别是 2379、22379 和 32379。
highlight line "clientv3.New("
setup
$ sim kill infra1; sleep 5
expect there color and from-go color
goal en The program writes `color`
goal zh 由程序写入 `color`
expect endpoints color 2 and from-go color
goal en It would work whichever member was down
goal zh 换成任何一台宕机，它都能用
keep not started infra1
feedback en You repaired the server, but the program would fail again at the next crash.
feedback zh 服务器是修好了，可下次宕机，程序还是会挂。
when from-go color
feedback en So far, the program has only succeeded with a single member’s address.
feedback zh 到目前为止，写入成功的那个版本只配了一个成员的地址。
when there color
feedback en You wrote the key yourself, and the program is still broken.
feedback zh 这是你手动写的，程序还没修好。
when printed "exit status 1"
feedback en The program has not written the key, and the terminal shows its error.
feedback zh 程序没写成功，看看终端里的报错。
hint en Which members does the client know about? Look at `clientv3.Config`.
hint zh 客户端知道哪些成员？看看 `clientv3.Config`。
hint en `Endpoints` is a list. Add the other members, each in its own quotes.
hint zh `Endpoints` 是个列表。把其他成员加进去，每个地址单独加引号，用英文逗号隔开。
solution
$ sed -i 's/"127.0.0.1:2379"/&, "127.0.0.1:22379", "127.0.0.1:32379"/' connect-fixed.go
$ go run connect-fixed.go gold
then en The client uses whichever endpoints it can reach. It need not find the leader, because any member forwards a write.
then zh 客户端会自动挑连得上的地址。它不用去找 Leader，任何成员都会转发写入。

another way
$ sed 's|"127.0.0.1:2379"|"localhost:32379", "http://localhost:22379", &|' connect-fixed.go > main.go
$ go run main.go pink

wrong way
$ sed -i 's/:2379/:22379/' connect-fixed.go; go run connect-fixed.go gold

# Cheats: no program, and one member listed three times.
wrong way
$ etcdctl put color gold --endpoints=127.0.0.1:22379,127.0.0.1:32379,127.0.0.1:2379

wrong way
$ sed -i 's/:2379"/:22379", "localhost:22379", "127.0.0.1:9"/' connect-fixed.go; go run connect-fixed.go gold
