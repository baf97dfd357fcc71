format 10
title en Echo
title zh 回声
about en One transaction can do different things each time that it runs.
about zh 同一个事务，每次执行可以做不同的事。

step
puzzle
moves commands
repeat writes
say en As in “Pay only once”, every write is delivered **twice**. Four moves are easy. Can you make four different revisions in two?
say zh 每次写入都会送达**两遍**。四步过关不难，你能只用两步做出四个不同的 revision 吗？
setup
$ put lamp off
hint en Do not suppress the echo. Give it something else to do.
hint zh 别挡掉回声，让它去做另一件事。
hint en A transaction has an “Else”.
hint zh 事务还有“Else”。
then en The first delivery runs “Then”, and makes its own condition false. The echo runs “Else”. A retry is only harmless if “Else” writes nothing.
then zh 第一遍执行“Then”，同时让条件不再成立；第二遍就会执行“Else”。只有“Else”不写东西，重试才是无害的。
solution
$ txn <<EOF
| value("lamp") = "off"
|
| put lamp on
|
| put cat in
|
| EOF
$ txn <<EOF
| mod("cat") = "4"
|
| put cat in
| del lamp
|
| del cat
|
| EOF
another way
$ txn <<EOF
| mod("lamp") = "2"
|
| put lamp on
|
|
| EOF
$ txn <<EOF
| mod("cat") = "0"
|
| put cat in
|
|
| EOF
$ txn <<EOF
| mod("cat") = "4"
|
| put cat in
| del lamp
|
|
| EOF
$ del cat
wrong way
$ put lamp on
