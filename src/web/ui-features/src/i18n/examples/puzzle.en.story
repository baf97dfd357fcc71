format 10
title Replace the leader

step
puzzle
moves crash wait
say Make another member the leader.
expect role infra2 leader or role infra3 leader
goal Another member leads
hint When does a follower start an election?
then Two of three members are enough for an election.
solution
$ crash 1
$ wait
