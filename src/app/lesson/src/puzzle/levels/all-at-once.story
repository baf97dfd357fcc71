format 10
title en All at once
title zh 一气呵成
about en A transaction changes several keys in one revision.
about zh 事务能在一个 revision 里改多个 key。

step
puzzle
moves commands
say en Swap the cups and drop the note, in a single revision. That takes a **transaction**: type `txn`.
say zh 在同一个 revision 里交换两个杯子、删掉便条。这要用**事务**：输入 `txn`。
setup
$ txn <<EOF
|
| put left tea
| put right milk
| put note swap
|
|
| EOF
hint en Leave “If” empty, and write one command per line under “Then”.
hint zh “If”留空，在“Then”里每行写一条命令。
then en No single read can see two cups of milk: a revision happens whole, or not at all.
then zh 任何一次读取都不会读到两杯牛奶：一个 revision 要么全部生效，要么完全没发生。
solution
$ txn <<EOF
|
| put left milk
| put right tea
| del note
|
|
| EOF
wrong way
$ put left milk
$ put right tea
$ del note
