# A lesson whose later steps depend on revision numbers, for the tests of a reader's own commands.
format 9
title Colors

step
title Put and get
$ etcdctl put color blue
$ etcdctl get color
expect put color = blue
expect printed "color" "blue"

step
title More keys
$ etcdctl put app/db postgres
$ etcdctl put app/web nginx
$ etcdctl put apple red
expect put apple

step
title Change a value
$ etcdctl put color green
$ etcdctl get color
$ etcdctl get color --rev={r2}
expect put color = green
expect printed "green" "color" "blue"

step
title Delete a key
show store
highlight deletion color
$ etcdctl del color
$ etcdctl get color
expect deleted color
then etcd recorded the delete as revision {r7}.

step
title Undo the delete
show store
say Read the value with `get color --rev={r7-1}`, and put it back.
$ etcdctl get color --rev={r7-1}
$ etcdctl put color green
expect put color = green after r{r7}
then `color` is `green` again. Your put created revision {r8}.
highlight key color
