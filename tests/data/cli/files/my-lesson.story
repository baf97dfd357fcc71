title en How do I write a key?
title zh 怎样写入一个 key？
about en Your first put.
about zh 第一次 put。

step
title en Write a key
title zh 写入一个 key
say en Set `a` to 1.
say zh 把 `a` 设为 1。
$ etcdctl put a 1
expect put a = 1

another way
$ etcdctl put a 1 --endpoints=127.0.0.1:22379

wrong way
$ etcdctl put a 2
