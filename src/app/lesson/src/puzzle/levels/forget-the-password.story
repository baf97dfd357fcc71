format 10
title en Forget the password
title zh 忘掉旧密码
about en Compaction drops old history, but keeps each key’s value at that revision.
about zh 压缩会丢掉旧历史，但保留每个 key 在该 revision 的值。

step
puzzle
moves commands
say en `get pass --rev=2` still shows a leaked password. **Compaction** makes all history before a revision unreadable through etcd’s API. The goal shows only what is left, and a bar without a dot was written earlier.
say zh `get pass --rev=2` 还能读到泄露的密码。**压缩**之后，某个 revision 之前的历史就无法再通过 etcd 的 API 读到。目标里只有压缩后剩下的部分，没有圆点的色条是更早写入的。
setup
$ txn <<EOF
|
| put pass 1234
| put copy 1234
| put user ann
|
|
| EOF
hint en Revision 3 is hidden. By revision 4, `pass` is already `safe`, and `copy` is gone.
hint zh revision 3 看不到了。到 revision 4 时，`pass` 已经是 `safe`，`copy` 也没了。
hint en Both changes must fit into revision 3. Finish with `compact 4`.
hint zh 这两处修改都得放进 revision 3。最后执行 `compact 4`。
then en Overwriting or deleting a secret leaves it readable at old revisions until you compact. Even then, it can remain in the database file, the WAL and snapshots, including new ones. So change it anyway.
then zh 覆盖或删除之后，密码在旧 revision 里仍然读得到，直到压缩为止。即使压缩了，它也可能留在数据库文件、WAL 和快照里，连新做的快照也不例外，所以泄露了一定要换。
solution
$ txn <<EOF
|
| put pass safe
| del copy
|
|
| EOF
$ put user bob
$ compact 4
wrong way
$ txn <<EOF
|
| put pass safe
| del copy
|
|
| EOF
$ put user bob
$ compact 3
wrong way
$ put pass safe
$ put user bob
$ compact 4
