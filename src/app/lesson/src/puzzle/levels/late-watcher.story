format 10
title en The late watcher
title zh 迟到的监听
about en A watch is a range of keys and a starting revision.
about zh 监听 = 一段 key + 一个起始 revision。

step
puzzle
moves commands
say en A **watch** gets one event for each changed key in its range (END is excluded), and can start in the past. The goal hides the range, but counts the events. Which watch is it?
say zh **监听**范围内（不含终点）每个 key 变一次就收到一个事件，还可以从过去开始。目标藏起了范围，只标出事件个数。这是哪个监听？
setup
$ txn <<EOF
|
| put a 1
| put b 1
| put c 1
| put d 1
| put e 1
|
|
| EOF
$ txn <<EOF
|
| put a 2
| put b 2
| put d 2
|
|
| EOF
$ txn <<EOF
|
| put b 3
| put c 3
| put e 3
|
|
| EOF
$ txn <<EOF
|
| put c 4
| put d 4
| put e 4
|
|
| EOF
hint en The form is `watch FROM TO --rev=N`, and TO is not included.
hint zh 写法是 `watch FROM TO --rev=N`，不含 TO。
hint en Revision 5 needs two of c, d and e. Revision 3 needs two of a, b and d.
hint zh revision 5 要包含 c、d、e 中的两个；revision 3 要包含 a、b、d 中的两个。
then en A watch is a cursor into the history, not a subscription. That is why a client can reconnect and miss nothing, unless that history has been compacted.
then zh 监听不是订阅，而是历史上的一个游标，所以客户端重连后可以一条不漏，除非那段历史已被压缩。
solution
$ watch b e --rev=3
wrong way
$ watch b d --rev=3
wrong way
$ watch b e --rev=2
wrong way
$ watch b e
