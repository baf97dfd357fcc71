format 4
title en What if two clients write at once?
title zh 两个客户端同时写怎么办？
about en Update shared data safely
about zh 安全地修改共享数据
keywords transaction, txn, compare-and-swap, compare and swap, CAS, atomic update, optimistic locking, lost update, race condition, increment a counter, If Then Else, Compare, header revision, SETNX, set if not exists, create only if absent, 事务, 比较并交换, 原子操作, 乐观锁, 更新丢失, 并发写, 计数器, 不存在才写入
recap en A get followed by a put can overwrite someone else’s change.
recap zh 先 get 再 put，可能覆盖别人的修改。
recap en A transaction compares and writes in one step, and in one revision.
recap zh 事务把比较和写入合成一步，只产生一个 revision。
recap en Compare every key that you read. On `FAILURE`, read again and retry.
recap zh 读过的 key 都要比较；返回 `FAILURE` 就重读再试。

step
title en Two deposits
title zh 两笔存款
show store
say en Two clerks both read that `sum` is 100. One adds 50, the other adds 20, and each puts their result.
say zh 两个柜员都读到 `sum` 是 100，一个加 50，一个加 20，各自把结果写回去。
ask en What happens to the put of 120?
ask zh 写 120 的那条 put 会怎样？
choice en It replaces the 150
choice zh 覆盖 150
holds put sum = 120
choice en It gets a conflict error
choice zh 报冲突错误
feedback en A put does not tell etcd what the client read, so etcd sees no conflict.
feedback zh put 不会告诉 etcd 自己读过什么，etcd 无从发现冲突。
choice en It is merged into 170
choice zh 合并成 170
feedback en etcd has no `INCR`. It sees only “120”, not “add 20”.
feedback zh etcd 没有 `INCR`，它只看到“120”，看不到“加 20”。
$ etcdctl put sum 100
$ etcdctl put sum 150
$ etcdctl put sum 120
expect put sum = 120
then en Both clerks got `OK`, and 50 has vanished. This is a **lost update**.
then zh 两人都收到了 `OK`，50 块却没了。这叫**更新丢失**。
highlight value sum

step
title en Compare, then write
title zh 先比较，再写入
show store terminal
say en A **transaction** has three parts: if these comparisons hold, then these commands, else those. Each part has one item per line, and ends with an empty line.
say zh **事务**分三段：比较条件、条件成立时的命令、不成立时的命令。每段可以写多行，以一个空行结束。
say en Add the 50 again, but only if `sum` is still 120 and has been written three times. The else part is empty.
say zh 把那 50 补上，条件有两个：`sum` 仍是 120，而且只写过三次。第三段留空。
$ etcdctl txn <<EOF
| value("sum") = "120"
| version("sum") = "3"
|
| put sum 170
| put note fixed
|
|
| EOF
expect put sum = 170
then en `SUCCESS` means that all comparisons held. Both puts share revision {r5}, so no reader saw one without the other.
then zh `SUCCESS` 表示条件成立。两条 put 同属 revision {r5}，别人不可能只看到其中一条。
highlight output "SUCCESS"

step
title en Compare a revision
title zh 比较 revision
show store terminal
say en `mod` compares a key’s `ModRevision`. You read `sum` at {r5}. Before you write, another client puts the same value, 170, again.
say zh `mod` 比较的是 key 的 `ModRevision`。你读 `sum` 时它是 {r5}。你还没写，别人又 put 了一次，值还是 170。
ask en What does your transaction do?
ask zh 你的事务会怎样？
choice en It runs the else part
choice zh 走“不成立”的分支
holds unmet sum
choice en It runs the then part
choice zh 走“成立”的分支
feedback en Every put makes a revision, even with the same value.
feedback zh 哪怕值没变，每次 put 也都会产生新的 revision。
choice en It aborts with an error
choice zh 中止并报错
feedback en A false comparison is not an error. It selects the else part.
feedback zh 条件不成立不算出错，只是改走第三段。
$ etcdctl put sum 170
$ etcdctl txn <<EOF
| mod("sum") = "{r5}"
|
| put sum 200
|
| get sum
|
| EOF
expect unmet sum
then en `FAILURE` means that the else part ran. `mod` notices every write, like Redis’s `WATCH`. Your client should now read again and retry.
then zh `FAILURE` 表示走了第三段。`mod` 能发现任何写入，作用类似 Redis 的 `WATCH`。这时客户端应该重读再试。
highlight output "FAILURE"

step
task
title en Transfer money
title zh 转账
show store terminal
say en Move 30 from `ann` to `bob`. No reader may see money missing or doubled, and other clerks could write to either account at any time.
say zh 从 `ann` 转 30 给 `bob`。任何时刻总额都不能变，而且别的柜员随时可能改这两个账户。
setup
$ etcdctl put ann 100; etcdctl put bob 20
expect there ann = 70 and there bob = 50 and together ann bob
goal en Both balances change together
goal zh 两个余额同时更新
expect guarded ann by ann value mod version and guarded bob by bob value mod version
goal en No other clerk’s update could be lost
goal zh 不会覆盖其他柜员的修改
keep not apart ann bob
feedback en Only one account changed, so a reader could see the wrong total.
feedback zh 只改了一个账户，别人这时读到的总额是错的。
keep not blind ann and not blind bob
feedback en Another clerk’s deposit could have been lost: each account needs an exact comparison, on a line of its own.
feedback zh 别人刚存的钱可能被你覆盖：两个账户都要精确比较，每个条件单独占一行。
when changed ann
feedback en The write was safe, but the balances should be 70 and 50.
feedback zh 写法没问题，但余额应该是 70 和 50。
when unmet *
feedback en A comparison was false, so the else part ran.
feedback zh 有条件不成立，事务走了第三段。
hint en You need one transaction. `etcdctl txn -i` asks for its three parts in turn.
hint zh 要用一个事务。`etcdctl txn -i` 会依次提示你输入三段。
hint en Write two comparisons, such as `value("ann") = "100"`, then an empty line, then two puts.
hint zh 先写两个条件，比如 `value("ann") = "100"`，空一行，再写两条 put。
solution
$ etcdctl txn <<EOF
| value("ann") = "100"
| value("bob") = "20"
|
| put ann 70
| put bob 50
|
|
| EOF
then en Read, compare, write, retry: this pattern is called **compare-and-swap**. The next lesson builds a lock from it.
then zh 读取、比较、写入、失败重试，这就是 **CAS**（比较并交换）。下一课用它来实现锁。

another way
$ etcdctl txn <<EOF
| mod("bob") < "4"
| version("ann") = "1"
|
| put bob 50
| put ann 70
|
| get ann
|
| EOF

wrong way
$ etcdctl put ann 70; etcdctl put bob 50

wrong way
$ etcdctl txn <<EOF
| value("ann") = "100"
|
| put ann 70
| put bob 50
|
|
| EOF

# Cheats: comparisons that are always true, writing in both branches, and guarding a second write.
wrong way
$ etcdctl txn <<EOF
| mod("ann") > "0"
| mod("bob") < "999"
|
| put ann 70
| put bob 50
|
|
| EOF

wrong way
$ etcdctl txn <<EOF
| mod("ann") = "2"
| mod("bob") = "3"
|
| put ann 70
| put bob 50
|
| put ann 70
| put bob 50
|
| EOF

wrong way
$ etcdctl txn <<EOF
|
| put ann 70
| put bob 50
|
|
| EOF
$ etcdctl txn <<EOF
| mod("ann") = "4"
| mod("bob") = "4"
|
| put ann 70
| put bob 50
|
|
| EOF
