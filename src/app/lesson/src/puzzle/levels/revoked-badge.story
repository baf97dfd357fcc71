format 10
title en The revoked badge
title zh 已注销的门卡
about en A serializable read can be stale, even on a member that believes it has a leader.
about zh 串行化读可能读到旧值，哪怕那个成员以为自己还有 Leader。

step
puzzle
moves step cut crash wait
say en Now you are the network too. The door uses a **serializable** read, which its member answers alone. Get in with a revoked badge.
say zh 现在网络也归你管。门禁用的是**串行化**读，由它连接的成员独自回答。用已注销的门卡把门打开。
process A revoke infra2
process B door infra3
code
| func door() {
| 	r, err := cli.Get(ctx, "badge", clientv3.WithSerializable())
| 	if err == nil && value(r) == "ok" { report("door", "open") }
| }
other code
| func revoke() {
| 	_, err := cli.Put(ctx, "badge", "no")
| 	if err == nil { report("badge", "revoked") }
| }
setup
$ put badge ok
expect reported A badge = revoked
goal en A is told that the badge is revoked
goal zh A 得到确认：门卡已注销
expect reported B door = open after A badge = revoked
goal en After that, B opens the door
goal zh 在那之后，B 开了门
when finished A and not reported A badge = revoked
feedback en A’s write failed. It needs the leader, and a majority.
feedback zh A 写入失败了：它需要 Leader 和多数派。
when finished B
feedback en B read too early, or its member was down or up to date. Undo, and try again.
feedback zh B 读得太早，或者它的成员宕机了、已经同步了。撤销再试。
hint en A write needs only two of the three members.
hint zh 三个成员里有两个确认，写入就算成功。
hint en Members get writes from the leader, not from the member that the client talks to.
hint zh 成员的数据来自 Leader，而不是客户端连接的那个成员。
lost en Fired, and inside the building
lost zh 人已离职，门照样开
then en infra3 never heard of the write, and answered from its own copy: a **stale read**.
then zh infra3 根本不知道这次写入，照着自己的副本回答了，这就是**读到旧值**。
solution
$ cut 1 3
$ step A
$ step B
wrong way
$ step B
$ step A
wrong way
$ cut 2 3
$ step A
$ step B
wrong way
$ crash 3
$ step A
$ restart 3
$ step B

job reported B door = open
$ step B
feedback en A valid badge must open the door.
feedback zh 有效的门卡必须能开门。

job finished B and not reported B door = open
$ step A
$ step B
feedback en A revoked badge must not open the door.
feedback zh 已注销的门卡不能开门。
patch-hint en How soon does a member notice that it is cut off? And what should a door do when it cannot know?
patch-hint zh 成员要多久才发现自己被隔离了？查不清楚的时候，门该不该开？

patch en Remove the option
patch zh 去掉这个选项
code
| func door() {
| 	r, err := cli.Get(ctx, "badge")
| 	if err == nil && value(r) == "ok" { report("door", "open") }
| }
feedback en The default read is **linearizable**: the member asks the leader first. Cut off, it cannot answer, and the door stays shut. Left out: a deadline, without which the read hangs.
feedback zh 默认的读是**线性一致**的：成员要先问过 Leader。被隔离时它无法回答，门就不开。省略了：超时设置，不加的话读请求会一直等待。

patch en Require a member that has a leader
patch zh 要求成员必须有 Leader
code
| func door() {
| 	r, err := cli.Get(clientv3.WithRequireLeader(ctx), "badge", clientv3.WithSerializable())
| 	if err == nil && value(r) == "ok" { report("door", "open") }
| }
feedback en Until its election timeout, a member that is cut off still believes that it has a leader.
feedback zh 在选举超时之前，被隔离的成员仍然以为自己有 Leader。
attack
$ cut 1 3
$ step A
$ step B

patch en Ask the leader, with a fallback
patch zh 先问 Leader，失败再降级
code
| func door() {
| 	r, err := cli.Get(ctx, "badge")
| 	if err != nil { r, err = cli.Get(ctx, "badge", clientv3.WithSerializable()) }
| 	if err == nil && value(r) == "ok" { report("door", "open") }
| }
feedback en The fallback runs exactly when the member is most likely to be stale.
feedback zh 触发降级的时候，恰恰是成员最可能落后的时候。
attack
$ cut 1 3
$ step A
$ step B
$ step B
