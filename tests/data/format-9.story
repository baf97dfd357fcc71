# A lesson from before `depends` lines. Only its text names the facts that the later steps rely on.
format 9
title Drinks

step
title Order
$ etcdctl put menu/tea "earl grey"
$ etcdctl put size large
$ etcdctl put note none
expect put note

step
title Pay
say The `menu/tea` is `earl grey`, and the size is large.
$ etcdctl put paid yes
expect put paid
then It printed `OK`.

step
title Who is in charge?
show store
say The leader is infra1, in term 2.
$ etcdctl put served yes
expect put served
