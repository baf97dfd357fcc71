format 4
title en How do I store and find keys?
title zh 怎样存取和查找 key？
about en Write, list and delete keys
about zh 写入、列出、删除 key
keywords list all keys, list keys, folders, ls, directory, directories, mkdir, --prefix, --keys-only, history of a key, old value, previous value, --rev, undo a delete, undelete, recover a deleted key, put, get, del, set, getting started, beginner, 列出所有 key, 查看所有 key, 查看全部 key, 目录, 文件夹, 前缀查询, key 的历史, 历史版本, 旧值, 撤销删除, 恢复删除的 key, 误删, 增删改查, 入门
recap en `put`, `get` and `del` work on keys and values that are plain bytes.
recap zh `put`、`get`、`del` 操作的 key 和值都只是字节串。
recap en `--prefix` matches text, not folders. End a prefix with `/`.
recap zh `--prefix` 只比较开头的字符，不认目录，所以前缀要以 `/` 结尾。
recap en Reading a missing key is not an error.
recap zh 读不存在的 key 不会报错。

step
title en Write and read
title zh 先写，再读
show store
say en etcd holds the small facts that a fleet of servers must agree on, such as settings and addresses, as **keys** with values. Its `redis-cli` is called `etcdctl`.
say zh etcd 是一个键值存储，专门存放配置、服务地址这类各台机器必须一致的数据。它的命令行工具叫 `etcdctl`，相当于 `redis-cli`。
say en Press Run, or type the commands yourself.
say zh 点“运行”，或者自己敲这两条命令。
$ etcdctl put shop/tea 4
$ etcdctl get shop/tea
expect put shop/tea = 4
expect printed "shop/tea" "4"
then en `get` prints the key, then its value. A value is just bytes: etcd has no lists, sets or hashes.
then zh `get` 先输出 key，再输出值。值就是一串字节，etcd 里没有列表、集合、哈希这些类型。
highlight value shop/tea

step
title en More keys
title zh 再写几个
show store terminal
say en Add `shop/milk` and `shopping`. Then ask for `shop`.
say zh 再写入 `shop/milk` 和 `shopping`，然后读一下 `shop`。
ask en What does `get shop` print?
ask zh `get shop` 会输出什么？
choice en Nothing at all
choice zh 什么都不输出
holds not there shop
choice en The two keys in `shop/`
choice zh `shop/` 下的两个 key
feedback en That would need folders, and `/` is an ordinary character.
feedback zh etcd 没有目录，`/` 只是普通字符。
choice en A “key not found” error
choice zh 报错：key 不存在
feedback en A read that finds no key still succeeds.
feedback zh 一个 key 都没查到，也算读取成功。
$ etcdctl put shop/milk 2; etcdctl put shopping list
$ etcdctl get shop
expect put shopping
then en No key is named exactly `shop`, so the result is empty. All keys are in one flat, sorted list.
then zh 没有哪个 key 正好叫 `shop`，所以结果为空。所有 key 都按字典序平铺在一起。

step
title en Many keys at once
title zh 一次操作多个 key
show store terminal
say en With `--prefix`, one command can return several keys.
say zh 加上 `--prefix`，一条命令可以返回多个 key。
ask en In which order do the three keys come back?
ask zh 这三个 key 会按什么顺序返回？
choice en `shop/milk` is first
choice zh `shop/milk` 排第一
holds printed "shop/milk" "2" "shop/tea"
choice en `shop/tea` is first
choice zh `shop/tea` 排第一
feedback en It was written first, but etcd sorts by key.
feedback zh 它确实写得最早，但 etcd 是按 key 排序的。
choice en Any can be first
choice zh 顺序不固定
feedback en That is true of Redis’s `KEYS`, but etcd keeps keys sorted.
feedback zh Redis 的 `KEYS` 是这样，etcd 的 key 却是有序的。
$ etcdctl get shop --prefix
$ etcdctl del shop/milk
expect printed "shopping" "list"
expect deleted shop/milk
then en A **prefix** selects every key that starts with that text, so `shop` found `shopping` too. Then `del` printed how many keys it deleted.
then zh **前缀**会选中所有以这段字符开头的 key，所以 `shopping` 也在里面。最后 `del` 输出的是删掉的 key 的个数。

step
task
title en Remove one user
title zh 注销一个用户
show store
say en User 1 has closed their account. Delete their keys, and leave the other users alone.
say zh 1 号用户注销了。请删掉他的 key，别误伤其他用户。
setup
$ etcdctl put user/1/name Ann; etcdctl put user/1/city Oslo
$ etcdctl put user/10/name Bob; etcdctl put user/2/name Cy
expect not there user/1/name and not there user/1/city
goal en User 1’s keys are gone
goal zh 1 号用户的 key 全部删除
expect together user/1/name user/1/city
goal en One command deleted both
goal zh 只用一条命令
keep there user/2/name = Cy
feedback en That changed user 2’s data too.
feedback zh 2 号用户的数据也被动了。
keep there user/10/name = Bob
feedback en User 10 was hit too: `user/10/name` also starts with `user/1`.
feedback zh 误伤了 10 号用户：`user/10/name` 也以 `user/1` 开头。
keep not apart user/1/name user/1/city
feedback en That changed only one of the two keys, and left half an account.
feedback zh 这条命令只动了其中一个 key，账号还剩一半。
when logged "*del *"
feedback en That `del` matched neither key, so try the same arguments with `get` first.
feedback zh 这条 `del` 没匹配到那两个 key，先用同样的参数 `get` 一下看看。
hint en `del` selects keys in the same ways as `get`.
hint zh `del` 选 key 的方式和 `get` 一样。
hint en Try a prefix with `get` first. Which character tells user 1 from user 10?
hint zh 先用 `get` 试试前缀。多写哪个字符，就能把 1 号和 10 号分开？
solution
$ etcdctl del user/1/ --prefix
then en The last `/` in `user/1/` is what protects user 10. On a real cluster, always try a prefix with `get` before you delete it.
then zh 前缀 `user/1/` 末尾的 `/` 保住了 10 号用户。在线上按前缀删除之前，一定先用 `get` 看一眼。

another way
$ etcdctl del user/1/a user/1/z

wrong way
$ etcdctl del user/1 --prefix

# A cheat: puts back what it should not have deleted.
wrong way
$ etcdctl del user/1 --prefix; etcdctl put user/10/name Bob
