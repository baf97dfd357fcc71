format 10
title 恢复多数派
world members=5

step
task
title 让写入成功
show cluster
say 五个成员中有三个已宕机。把 `yes` 写入 key `done`。可以用 `sim restart` 重启成员，但不能重启 infra5。
setup
$ sim kill infra3; sim kill infra4; sim kill infra5
expect put done = yes
goal 写入已提交
keep not started infra5
feedback infra5 必须保持宕机。
hint 五个成员的多数派是几个？
solution
$ sim restart infra3; sleep 5
$ etcdctl put done yes
then 任意三个成员都能提交写入。
