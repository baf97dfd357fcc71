format 10
title en Pay only once
title zh 只付一次
about en A comparison makes a write safe to repeat.
about zh 加上比较条件，写入就不怕重发。

step
puzzle
moves commands
repeat writes
say en Ann pays Bob, once. But this network delivers every write **twice**. A transaction’s “If” can compare a key’s `value`, or its `mod`: the revision that last changed it.
say zh Ann 付一次钱给 Bob。可这个网络会把每次写入送达**两遍**。事务的“If”可以比较 key 的 `value`，也可以比较 `mod`（最后一次修改它的 revision）。
setup
$ txn <<EOF
|
| put ann 100
| put bob 0
|
|
| EOF
hint en Find a condition that is true before your write, and false after it.
hint zh 找一个写入前成立、写入后不成立的条件。
hint en Type `txn`, and use `mod("ann") = "2"`.
hint zh 输入 `txn`，条件用 `mod("ann") = "2"`。
then en The second delivery finds its condition false. For a key that exists, `mod` is the safer comparison, because a value can repeat and a revision cannot. A missing key’s `mod` is 0, which does repeat.
then zh 第二遍送达时条件已经不成立。对已存在的 key，比较 `mod` 更可靠：值可能重复，revision 不会。不存在的 key，`mod` 是 0，这个值是会重复出现的。
solution
$ txn <<EOF
| value("ann") = "100"
|
| put ann 70
| put bob 30
|
|
| EOF
wrong way
$ txn <<EOF
|
| put ann 70
| put bob 30
|
|
| EOF
wrong way
$ txn <<EOF
| mod("ann") > "0"
|
| put ann 70
| put bob 30
|
|
| EOF
