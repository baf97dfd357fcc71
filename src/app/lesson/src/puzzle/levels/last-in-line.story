format 10
title en Last in line
title zh 排在最后的人
about en A leader needs links to a majority. Its voters need none to each other.
about zh Leader 要连得上多数派，投票者之间却不必相通。
world members=5

step
puzzle
moves cut isolate crash wait
say en Five members need three votes. Four of them ask before infra5 does, and this time you cannot write.
say zh 五个成员需要三票。另外四个都比 infra5 先拉票，而且这次你不能写入。
expect role infra5 leader
goal en infra5 leads
goal zh infra5 当上 Leader
hint en infra5 needs two voters. Neither of them may reach three members.
hint zh infra5 需要两个投票者，而它们自己都不能凑够三票。
hint en Take two members out. Which link between the other three does infra5 not need?
hint zh 先去掉两个成员。剩下三个之间，哪条线是 infra5 用不着的？
lost en Fifth in line, and elected
lost zh 排第五，却当选了
then en Raft’s messages go only between a leader or candidate and the others. The center of a star can lead.
then zh Raft 的消息只在 Leader（或 Candidate）和其他成员之间往来，所以星形的中心就能当 Leader。
solution
$ crash 1
$ crash 2
$ cut 3 4
$ wait
wrong way
$ crash 1
$ crash 2
$ wait
wrong way
$ crash 1
$ crash 2
$ crash 3
$ wait
