format 10
title Bring back the quorum
world members=5

step
task
title Make a write succeed
show cluster
say Three of five members are down. Write `yes` to the key `done`. You can restart members with `sim restart`, but not infra5.
setup
$ sim kill infra3; sim kill infra4; sim kill infra5
expect put done = yes
goal The write is committed
keep not started infra5
feedback infra5 must stay down.
hint How many members are a majority of five?
solution
$ sim restart infra3; sleep 5
$ etcdctl put done yes
then Any three members can commit a write.
