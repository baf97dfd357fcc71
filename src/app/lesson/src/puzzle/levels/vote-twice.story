format 10
title en Vote early, vote often
title zh 一票两投
about en A vote must survive a restart.
about zh 投过的票，重启之后也得记着。
world raft=paper vote-is-durable=false

step
puzzle
moves cut crash write elect
say en **This Raft has a bug:** a member forgets its vote when it crashes. Here you nominate the candidates, even while there is a leader. That adds 1 to the candidate’s term.
say zh **这个 Raft 有个 bug：**成员断电后会忘记投过谁。这一关由你提名候选人，有 Leader 时也可以；每提名一次，候选人的任期加 1。
expect two-leaders same-term
goal en Two leaders in the **same** term
goal zh **同一个**任期里有两个 Leader
hint en Two candidates must ask for the same term, so the second must not hear of the first.
hint zh 两个候选人要竞选同一个任期，所以后一个不能知道前一个的事。
hint en infra1 votes for both. In between, it must forget, and must not hear from the winner again.
hint zh 让 infra1 给两边都投票。中间它得失忆，而且不能再听到胜者的消息。
lost en 1 term, 2 leaders: split brain
lost zh 1 个任期，2 个 Leader：脑裂
then en Two majorities always share a member. That prevents two winners only if the member remembers its vote.
then zh 两个多数派必有一个共同成员。只有它记得自己投过票，才不会出现两个胜者。
solution
$ cut 2 3
$ elect 2
$ cut 1 2
$ crash 1
$ restart 1
$ elect 3
wrong way
$ cut 2 3
$ elect 2
$ elect 3
wrong way
$ cut 2 3
$ elect 2
$ crash 1
$ restart 1
$ elect 3
