format 10
title en One more revision
title zh 再来一个 revision
about en Every put makes a revision, even if it writes the same value.
about zh 每次 put 都产生一个 revision，哪怕值没变。

step
puzzle
moves commands
say en Make your store look like the goal. Each write adds a column, called a **revision**.
say zh 让你的存储和目标一模一样。每写一次就多一列，这一列叫一个 **revision**。
setup
$ put hi world
hint en A dot starts a new value: `put KEY VALUE`. A cross is `del KEY`.
hint zh 圆点表示写入新值：`put KEY VALUE`；叉表示删除：`del KEY`。
hint en Revisions 3 and 4 write the same value.
hint zh revision 3 和 4 写的是同一个值。
then en etcd never overwrites. It appends to a history, and the revision counts the changes of the whole store.
then zh etcd 从不原地覆盖，只往历史后面追加；revision 是整个存储的修改计数。
solution
$ put hi etcd
$ put hi etcd
$ del hi
wrong way
$ put hi etcd
$ del hi
